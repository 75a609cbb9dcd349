/**
 * Deterministic simulation of a whole deployment on one thread with a virtual clock. It runs the
 * production engine against models of data servers, clients, an unreliable network, slow or failing
 * disks, and skewed clocks. One seed determines the whole run.
 *
 * <p>{@link io.sentinelha.core.sim.SimulationRun} holds one run. {@code fault} injects faults,
 * {@code check} verifies invariants, {@code run} executes many seeds, and {@code mutation} shows
 * that the checks detect real bugs. {@code script} runs scenario files, {@code redis} models Redis
 * Sentinel, and {@code cluster} simulates the membership protocol.
 */
@NullMarked
package io.sentinelha.core.sim;

import org.jspecify.annotations.NullMarked;
