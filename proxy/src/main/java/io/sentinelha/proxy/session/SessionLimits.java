package io.sentinelha.proxy.session;

import java.util.function.LongSupplier;

/**
 * The bounds of a session.
 *
 * @param holdMillis how long a request waits for a server before it fails
 * @param disconnectsOnFailure whether a failed request ends the session instead of getting
 *     UNCONFIRMED or MASTERDOWN
 * @param maxRequestBytes the most unsent bytes, and so the largest request; it also bounds the
 *     subscriptions and settings that are kept for replay
 * @param budget the memory that the large buffers of all sessions share
 */
public record SessionLimits(
    LongSupplier holdMillis,
    boolean disconnectsOnFailure,
    long maxRequestBytes,
    BufferBudget budget) {}
