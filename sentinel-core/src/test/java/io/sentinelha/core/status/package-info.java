/** Tests of what doctor reports. */
@NullMarked
package io.sentinelha.core.status;

import org.jspecify.annotations.NullMarked;
