package io.sentinelha.quorum.roster;

/**
 * The configured behaviour of a cluster node. Times are in milliseconds.
 *
 * @param discovers whether discovery is configured; if not, the node is a cluster of one until an
 *     operator makes it join another
 * @param expected how many nodes must agree to found a cluster
 * @param heartbeatMillis the heartbeat interval; a member is down after four intervals without one
 * @param healAfter how long after its return an outdated member is updated; 0 for never
 * @param cleanAfter how long a member must be down before it is removed; 0 for never
 * @param cleanDownTo how many members such a removal must leave
 */
public record ClusterPolicy(
    boolean discovers,
    int expected,
    long heartbeatMillis,
    long healAfter,
    long cleanAfter,
    int cleanDownTo) {

  long downAfter() {
    return 4 * heartbeatMillis;
  }
}
