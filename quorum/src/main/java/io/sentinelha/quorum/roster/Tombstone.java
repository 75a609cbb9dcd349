package io.sentinelha.quorum.roster;

/**
 * One who was a member.
 *
 * @param version the first list without it
 */
public record Tombstone(Member member, long version, Removal why) {}
