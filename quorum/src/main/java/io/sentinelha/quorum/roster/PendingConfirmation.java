package io.sentinelha.quorum.roster;

/**
 * A command whose change is agreed, and whose reply waits until the other members have it too.
 *
 * @param version of the roster that contains the change
 * @param until when the reply is sent at the latest
 */
record PendingConfirmation(long request, long version, long until) {}
