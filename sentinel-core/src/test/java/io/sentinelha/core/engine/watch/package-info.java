/** The rules of watching, one by one. */
@NullMarked
package io.sentinelha.core.engine.watch;

import org.jspecify.annotations.NullMarked;
