/**
 * Who belongs to a cluster of supervisors. The list of its members changes in numbered versions,
 * one change at a time, each agreed by a majority of the version before: what counts as a majority
 * in an election can therefore never be two different things.
 *
 * <p>Depends on the JDK alone. Everything here is a value, or a machine that is given its time and
 * its messages.
 */
@NullMarked
package io.sentinelha.quorum.roster;

import org.jspecify.annotations.NullMarked;
