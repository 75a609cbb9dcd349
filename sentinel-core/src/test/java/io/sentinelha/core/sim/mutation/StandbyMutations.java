package io.sentinelha.core.sim.mutation;

import static io.sentinelha.core.sim.StandbyChecker.APART;
import static io.sentinelha.core.sim.StandbyChecker.MAJORITY;
import static io.sentinelha.core.sim.StandbyChecker.NOT_ERASED;
import static io.sentinelha.core.sim.StandbyChecker.NOT_PROMOTED;
import static io.sentinelha.core.sim.StandbyChecker.ONE_WRITER;
import static io.sentinelha.core.sim.StandbyChecker.RECOVERS;
import static io.sentinelha.core.sim.mutation.SourceMutation.engine;

import java.util.List;

/** Deliberate bugs that the simulation of two sites must detect. */
final class StandbyMutations {

  static final List<SourceMutation> ALL =
      List.of(
          link(
              "one supervisor opens the link",
              MAJORITY,
              "LinkPermit",
              "consenting <= supervisors / 2",
              "consenting < 1"),
          link(
              "the link uses a guarded master",
              APART,
              "SyncRule",
              ".filter(SourceServer::isUsable)",
              ".filter(s -> s.isUsable() || s.isMaster())"),
          link(
              "the link prefers the master",
              APART,
              "SyncRule",
              "s -> !s.isMaster())",
              "s -> s.isMaster())"),
          link(
              "the link does not wait for a lagging server",
              NOT_ERASED,
              "SyncRule",
              "return once(server, needed);",
              "return once(server, 0);"),
          link(
              "an unrelated history is copied",
              NOT_ERASED,
              "SyncRule",
              "return Refused.UNRELATED;",
              "return once(server, 0);"),
          link(
              "a restart passes for a failover",
              NOT_ERASED,
              "SyncRule",
              "&& master.uptimeMillis() > data.ageMillis().getAsLong()",
              ""),
          link(
              "a failover may lose anything",
              NOT_ERASED,
              "SyncRule",
              "&& kept >= data.floor()",
              ""),
          link(
              "a failover may lose nothing",
              RECOVERS,
              "SyncRule",
              "kept >= data.floor()",
              "kept >= data.latest().orElseThrow().offset()"),
          link(
              "the snapshot is not checked",
              NOT_ERASED,
              "SyncVerdict",
              "return snapshot.history().equals(least.history()) && snapshot.offset() >= least.offset();",
              "return true;"),
          link(
              "the consent to discard outlasts the first sync",
              RECOVERS,
              "GroupRole",
              "kind == Kind.SEEDING ? new GroupRole(since, Kind.STANDBY) : this",
              "this"),
          engine(
              "a standby's failover promotes",
              NOT_PROMOTED,
              "failover.RoleCommands",
              "link, master.guardFor(chosen),",
              "Optional.empty(), master.guardFor(chosen),"),
          engine(
              "a leader acts before a majority has the role",
              NOT_PROMOTED,
              "failover.RoleAgreement",
              "answer -> answer.record().ballot() == epoch",
              "answer -> true"),
          engine(
              "a late promotion counts",
              ONE_WRITER,
              "model.MonitoredMaster",
              "configEpoch.value() + record.proposed().since()",
              "0"),
          engine(
              "a stopped source resumes in a failover",
              ONE_WRITER,
              "model.MonitoredMaster",
              "return role.isStopped() ?",
              "return role.version < 0 ?"));

  private StandbyMutations() {}

  private static SourceMutation link(
      String name, String breaks, String type, String original, String replacement) {
    return new SourceMutation(
        name, breaks, "quorum", "io.sentinelha.quorum.standby." + type, original, replacement);
  }
}
