/**
 * The history checker: clients append to lists and read them while faults are injected into a group
 * of real processes, and {@link io.sentinelha.it.checker.HistoryAnalyzer} then compares what the
 * clients observed with the final data. The group is a black box: only commands and events that
 * Redis Sentinel also has are used, plus {@code SENTINEL SWITCHOVER} and {@code CLUSTER}.
 *
 * <p>Needs root, {@code ip} and {@code iptables}. {@code bin/checker} compiles the commands of this
 * package without Maven, so only the {@code *Test} classes may use test libraries.
 *
 * <p>With {@code --proxies}, every third round tests the replica set: machines stay dead while the
 * master restarts, a replica flaps, or tools outside the group acknowledge writes.
 */
@NullMarked
package io.sentinelha.it.checker;

import org.jspecify.annotations.NullMarked;
