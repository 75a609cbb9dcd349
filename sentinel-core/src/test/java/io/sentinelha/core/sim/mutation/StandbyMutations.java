package io.sentinelha.core.sim.mutation;

import static io.sentinelha.core.sim.StandbyChecker.APART;
import static io.sentinelha.core.sim.StandbyChecker.MAJORITY;
import static io.sentinelha.core.sim.StandbyChecker.NOT_ERASED;
import static io.sentinelha.core.sim.StandbyChecker.NOT_PROMOTED;
import static io.sentinelha.core.sim.StandbyChecker.ONE_WRITER;
import static io.sentinelha.core.sim.StandbyChecker.RECOVERS;
import static io.sentinelha.core.sim.mutation.SourceMutation.engine;

import java.util.List;
import java.util.Map;

/**
 * Deliberate bugs that the simulation of two sites must detect. {@link PrincipleMutationTest} has
 * those that need a rare timing.
 */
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
              "once(server, needed)",
              "once(server, 0)"),
          link(
              "an unrelated history is copied",
              NOT_ERASED,
              "SyncRule",
              "Refused.UNRELATED",
              "once(server, 0)"),
          link(
              "a restart passes for a failover",
              NOT_ERASED,
              "SyncRule",
              "master.uptimeMillis() > data.ageMillis().getAsLong()",
              "true"),
          link(
              "a failover may lose anything",
              NOT_ERASED,
              "SyncRule",
              "&& kept >= data.floor()",
              ""),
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
              "standby.ModeAgreement",
              "answer -> answer.record().ballot() == epoch",
              "answer -> true"),
          engine(
              "a late promotion counts",
              ONE_WRITER,
              "model.GroupMode",
              "master.configEpoch.value() + record.proposed().since()",
              "0"));

  /** Seeds that are tried first. One that is outdated only costs time. */
  static final Map<String, Integer> LATE =
      Map.of(
          "one supervisor opens the link",
          312,
          "the link uses a guarded master",
          27,
          "an unrelated history is copied",
          14,
          "the link does not wait for a lagging server",
          44,
          "a restart passes for a failover",
          51,
          "a late promotion counts",
          7);

  private StandbyMutations() {}

  static SourceMutation link(
      String name, String breaks, String type, String original, String replacement) {
    return new SourceMutation(
        name, breaks, "io.sentinelha.quorum.standby." + type, original, replacement);
  }
}
