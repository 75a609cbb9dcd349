package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.MemoryUse;

/**
 * The eviction policy that this supervisor has replaced with {@code noeviction} for a promotion.
 *
 * @param before the node's limit and policy until then
 * @param at when the promotion was sent
 * @param maySwitchOver whether the one switchover to a replica with more memory is still open
 */
public record SuspendedPolicy(MemoryUse before, long at, boolean maySwitchOver) {}
