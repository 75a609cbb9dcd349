/**
 * An exhaustive check of the failover protocol. The model supplies what surrounds the protocol
 * (data, messages and faults) and calls the production code for every decision.
 *
 * <p>{@code Action} lists what can happen, including lost disks, cut files and supervisors that
 * forget. {@code Bounds} says how much of it one run allows.
 */
@NullMarked
package io.sentinelha.quorum.view.check;

import org.jspecify.annotations.NullMarked;
