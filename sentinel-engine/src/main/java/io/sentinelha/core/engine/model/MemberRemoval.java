package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Removal;

/** The master of a lossless group was asked to commit a replica set without this member. */
public record MemberRemoval(long requestId, Removal removal, String memberId, long until) {}
