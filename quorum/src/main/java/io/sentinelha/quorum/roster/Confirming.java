package io.sentinelha.quorum.roster;

/**
 * The end of a command that is agreed on and waits until the others have it too.
 *
 * @param version of the list with the change
 * @param until when it ends in any case
 */
record Confirming(long request, long version, long until) {}
