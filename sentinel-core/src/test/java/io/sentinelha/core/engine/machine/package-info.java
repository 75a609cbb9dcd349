/** One engine by itself, without a world around it. */
@NullMarked
package io.sentinelha.core.engine.machine;

import org.jspecify.annotations.NullMarked;
