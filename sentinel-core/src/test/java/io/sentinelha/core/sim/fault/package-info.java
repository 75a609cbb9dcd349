/** Fault injection: the configuration and fault schedule of a run, all derived from its seed. */
@NullMarked
package io.sentinelha.core.sim.fault;

import org.jspecify.annotations.NullMarked;
