package io.sentinelha.quorum.roster;

/** Somebody who answered when others were looked for. */
record Sighting(String cluster, String id, Message.Present said, long at) {}
