package io.sentinelha.proxy.link;

import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.quorum.standby.SourceFacts;
import io.sentinelha.quorum.standby.SourceServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One round of questions to the source.
 *
 * @param master where its Sentinels last said that the master is, whether or not it answers
 * @param at when the round began
 * @param infos of the servers
 * @param doubts see {@link ReplicaDoubts}
 * @param published each Sentinel's reply to SENTINEL MASTER, the highest config-epoch first
 */
record SourceSurvey(
    Optional<HostPort> master,
    List<SourceServer> servers,
    SourceFacts facts,
    long at,
    List<SourceInfo> infos,
    Map<String, String> doubts,
    List<Map<String, String>> published) {

  Optional<SourceServer> masterServer() {
    return servers.stream().filter(SourceServer::isMaster).findFirst();
  }

  Optional<SourceInfo> info(String address) {
    return infos.stream().filter(info -> info.name().equals(address)).findFirst();
  }

  /** The different limits that the servers set on a replica's buffer. */
  Set<String> limits() {
    return infos.stream().map(SourceInfo::replicaBufferLimit).collect(Collectors.toSet());
  }
}
