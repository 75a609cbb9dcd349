/** Runs simulations by seed: one with a transcript, or many in parallel with a summary. */
@NullMarked
package io.sentinelha.core.sim.run;

import org.jspecify.annotations.NullMarked;
