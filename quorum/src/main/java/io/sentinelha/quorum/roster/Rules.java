package io.sentinelha.quorum.roster;

/**
 * What an operator has set for the cluster. Times are in milliseconds.
 *
 * @param searches whether others are looked for; else this node is a cluster of its own until
 *     somebody makes it join one
 * @param expected how many must agree to found a cluster
 * @param beat how often members give a sign of life; after four without one a member is down
 * @param healAfter how long after its return a member that is behind is brought up to date; 0 for
 *     never
 * @param cleanAfter how long a member must be down before it is removed; 0 for never
 * @param cleanDownTo how many members must be left then
 */
public record Rules(
    boolean searches, int expected, long beat, long healAfter, long cleanAfter, int cleanDownTo) {

  long patience() {
    return 4 * beat;
  }
}
