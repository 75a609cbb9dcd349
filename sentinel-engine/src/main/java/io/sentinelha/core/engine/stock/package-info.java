/**
 * Lossless failover on unmodified Redis and Valkey. {@code io.sentinelha.quorum.stock} decides;
 * this package collects its facts and carries out its decisions.
 *
 * <p>A failover passes through {@code FenceStage} and {@code CommitStage}. {@code GroupFacts}
 * builds the facts from {@code Witnesses}, {@code Histories}, {@code PeerReports} and {@code
 * ReplicaSets}. Between failovers, {@code Reelection} attaches servers and changes the replica set.
 */
@NullMarked
package io.sentinelha.core.engine.stock;

import org.jspecify.annotations.NullMarked;
