/**
 * Cluster membership of supervisors. The member list (the roster) changes in numbered versions, one
 * change at a time, each agreed by Paxos among a majority of the previous version. An election can
 * therefore never have two different majorities.
 *
 * <p>Depends only on the JDK. Every type is a value, or a state machine that is given the time and
 * its messages.
 */
@NullMarked
package io.sentinelha.quorum.roster;

import org.jspecify.annotations.NullMarked;
