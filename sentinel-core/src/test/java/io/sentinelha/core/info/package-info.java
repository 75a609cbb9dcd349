/** Tests of the facts of INFO replies. */
@NullMarked
package io.sentinelha.core.info;

import org.jspecify.annotations.NullMarked;
