package io.sentinelha.quorum.roster;

/** The record of a removed member; {@code version} is the first roster without it. */
public record Tombstone(ClusterMember member, long version, RemovalReason why) {}
