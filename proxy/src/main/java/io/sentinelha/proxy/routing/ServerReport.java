package io.sentinelha.proxy.routing;

/**
 * What a server says about itself.
 *
 * @param ready false while it is loading its data
 * @param replicationId the history that the offset belongs to; empty if unknown
 * @param lacksReplicas whether it is a guarded master that cannot take writes yet
 */
public record ServerReport(
    Backend backend,
    boolean ready,
    boolean isReplica,
    String replicationId,
    long offset,
    boolean lacksReplicas) {}
