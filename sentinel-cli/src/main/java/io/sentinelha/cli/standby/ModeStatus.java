package io.sentinelha.cli.standby;

import io.sentinelha.quorum.standby.Generations;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.SourceFacts;
import io.sentinelha.quorum.standby.StandbyMemory;
import io.sentinelha.quorum.standby.StandbyText;
import java.util.Map;
import java.util.Optional;

/**
 * One supervisor's reply to SENTINEL STANDBY STATUS.
 *
 * @param epoch that of the command that gave the group its role; 0 if there was none
 * @param version what a change of the role must name
 * @param isChanging whether the role or the master is being changed
 * @param linkAddress the setting standby-link; empty without it
 * @param completeMillis how long ago the standby last had all of the source's data; -1 if unknown
 * @param link empty unless a proxy with a source reports to this supervisor
 * @param fields the whole reply
 */
record ModeStatus(
    Kind role,
    long epoch,
    long version,
    boolean isChanging,
    String linkAddress,
    String head,
    boolean followsLink,
    boolean isLinked,
    long completeMillis,
    Optional<LinkStatus> link,
    Map<String, String> fields) {

  static ModeStatus of(Map<String, String> fields) {
    String headLink = fields.getOrDefault("head-link", "none");
    return new ModeStatus(
        Kind.named(fields.getOrDefault("role", "")).orElse(Kind.PRIMARY),
        Long.parseLong(fields.getOrDefault("role-epoch", "0")),
        Long.parseLong(fields.getOrDefault("version", "0")),
        "1".equals(fields.get("changing")),
        fields.getOrDefault("standby-link", ""),
        fields.getOrDefault("head", ""),
        !headLink.equals("none"),
        headLink.equals("up"),
        Long.parseLong(fields.getOrDefault("complete-ms", "-1")),
        LinkStatus.of(fields),
        fields);
  }

  /** The other site, if the link has seen it as a primary since this group got its role. */
  Optional<SourceFacts> writableSource() {
    return link.map(LinkStatus::source)
        .filter(source -> !source.runId().isEmpty() && source.roleEpoch() >= epoch)
        .filter(source -> !source.isReplica() && !source.isStopped());
  }

  /** Empty if it cannot be read. */
  Optional<StandbyMemory> memory() {
    return Optional.ofNullable(fields.get("marks")).flatMap(StandbyText::parse);
  }

  Optional<Generations> generations() {
    return memory().map(saved -> new Generations(saved.generations(), new GroupRole(epoch, role)));
  }
}
