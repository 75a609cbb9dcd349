/**
 * Judges from a group's present state which replicas confirm writes, and so whether a server could
 * stop. Findings, hooks, switchovers and forecasts share these answers. It does no I/O.
 */
@NullMarked
package io.sentinelha.core.whatif;

import org.jspecify.annotations.NullMarked;
