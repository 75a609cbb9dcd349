/** Invariant checkers that observe every step of a simulation run, and the ledger of all writes. */
@NullMarked
package io.sentinelha.core.sim.check;

import org.jspecify.annotations.NullMarked;
