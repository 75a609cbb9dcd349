package io.sentinelha.core.lifecycle.volume;

import io.sentinelha.core.lifecycle.NodeAddress;

/** The master that a majority of the supervisors has named in an epoch. */
public record MasterRecord(long epoch, NodeAddress master) {}
