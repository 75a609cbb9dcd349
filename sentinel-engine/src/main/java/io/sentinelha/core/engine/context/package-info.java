/**
 * Services that all rules of an engine share: the current time and effects, timers, periods, host
 * names, the saved state, and the detection of stalls and overload.
 */
@NullMarked
package io.sentinelha.core.engine.context;

import org.jspecify.annotations.NullMarked;
