package io.sentinelha.quorum.roster;

/** A discovered node's last reply to a probe, and when it arrived. */
record Sighting(String cluster, String id, Message.Present said, long at) {}
