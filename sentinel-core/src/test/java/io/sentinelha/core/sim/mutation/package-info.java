/** Mutation testing: deliberate bugs in the protocol, each of which the simulation must detect. */
@NullMarked
package io.sentinelha.core.sim.mutation;

import org.jspecify.annotations.NullMarked;
