package io.sentinelha.proxy.link;

import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.quorum.standby.SourceFacts;
import io.sentinelha.quorum.standby.SourceServer;
import java.util.List;
import java.util.Optional;

/**
 * One round of questions to the source.
 *
 * @param master where its Sentinels last said that the master is, whether or not it answers
 * @param at when the round began
 */
record SourceSurvey(
    Optional<HostPort> master, List<SourceServer> servers, SourceFacts facts, long at) {}
