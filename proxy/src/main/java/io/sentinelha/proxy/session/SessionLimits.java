package io.sentinelha.proxy.session;

/**
 * The bounds of a session.
 *
 * @param holdMillis how long a request waits for a server before it fails
 * @param maxRequestBytes the most unsent bytes, and so the largest request; it also bounds the
 *     subscriptions and settings that are kept for replay
 * @param budget the memory that the large buffers of all sessions share
 */
public record SessionLimits(long holdMillis, long maxRequestBytes, BufferBudget budget) {}
