package io.sentinelha.quorum.roster;

/**
 * One who votes.
 *
 * @param name where the others find it
 * @param id of this supervisor; one that lost its disk is another, whatever it is called
 */
public record Member(NodeName name, String id) {}
