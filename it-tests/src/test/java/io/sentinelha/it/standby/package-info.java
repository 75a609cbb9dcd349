/** Standby groups with real processes: moving in, two sites, and interrupted switchovers. */
@NullMarked
package io.sentinelha.it.standby;

import org.jspecify.annotations.NullMarked;
