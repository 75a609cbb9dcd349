package io.sentinelha.quorum.roster;

/**
 * A message with what every message says.
 *
 * @param cluster the sender's; empty when it is in none
 * @param from who sends it
 */
public record Letter(String cluster, Member from, Message message) {}
