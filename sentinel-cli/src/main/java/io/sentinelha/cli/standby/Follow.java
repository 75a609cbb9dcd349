package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.SourceFacts;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The checks and steps that make a group a standby. */
record Follow(ModeClient group, Options options, MoveSurvey survey, Consumer<String> warn) {

  /** The flags of {@code standby follow}. */
  record Options(
      boolean discards, boolean isForced, boolean yes, boolean dryRun, boolean copiesConfig) {}

  /**
   * @param source the one that the group follows, or in a dry run would follow
   * @param copies the source's users and settings that the group lacks
   */
  record Result(SourceFacts source, List<ConfigCopy> copies) {}

  Result run(Duration timeout) {
    List<SupervisorClient> supervisors = group.all();
    requireSettings(group, supervisors);
    ModeStatus status = group.settled();
    ModeStatus surveyed = group.surveyedSince(status);
    Optional<SourceFacts> seen = surveyed.link().map(LinkStatus::source);
    // Waiting would erase this primary as soon as someone promoted its standby, as for a drill.
    if (status.role() == Kind.PRIMARY && seen.filter(SourceFacts::isReplica).isPresent()) {
      throw new CommandFailedException("nothing was changed: " + seen.get().problem());
    }
    boolean changesRole = options.discards() || !status.role().followsSource();
    if (changesRole || options.dryRun()) {
      survey.refuseLastingProblem(surveyed);
    }
    ShownSource shown = ShownSource.of(group, surveyed);
    SourceFacts source = shown.facts();

    Optional<String> loss = changesRole ? check(status, shown) : Optional.empty();
    List<ConfigCopy> copies =
        changesRole || options.dryRun() || options.copiesConfig() ? survey.run(source) : List.of();
    SkippedCommands skipped = new SkippedCommands(group);
    if (changesRole) {
      skipped.requireFullSync(group.status());
    }
    if (options.dryRun()) {
      loss.ifPresent(warn);
      return new Result(source, copies);
    }
    BooleanSupplier undo = () -> false;
    if (changesRole) {
      loss.ifPresent(consequence -> Consent.SCRIPTS_NEED_YES.require(consequence, options.yes()));
      skipped.resetCounts();
      FormerRole former = FormerRole.of(group, status);
      loss.ifPresent(any -> shown.limitDiscard(supervisors));
      ModeStatus seeding = group.change(status, Kind.SEEDING);
      if (!seeding.role().followsSource()) {
        throw new CommandFailedException("another command has changed the role meanwhile");
      }
      undo = () -> former.restore(seeding);
    }
    new SyncWait(group).await(timeout, undo);
    ServerStop.resumeScriptsOf(group, warn);
    group.awaitEverywhere(supervisors, Kind.STANDBY);
    if (changesRole) {
      skipped.awaitRepair();
    }
    return new Result(group.link().source(), copies);
  }

  static void requireSettings(ModeClient group, List<SupervisorClient> supervisors) {
    String link = group.status().linkAddress();
    for (SupervisorClient each : supervisors) {
      if (link.isEmpty() || !group.statusAt(each).linkAddress().equals(link)) {
        throw new CommandFailedException(
            "every supervisor needs the same standby-link, the address of the proxies' standby-port: run 'sentinel set %s standby-link %s --all'"
                .formatted(group.name(), link.isEmpty() ? "HOST:PORT" : link));
      }
    }
    if (group.writeSafety().matches("lossless|linearizable")) {
      throw new CommandFailedException(
          "a lossless group cannot be a standby. Lower its write-safety to guarded, and raise it again after the switchover");
    }
  }

  /** Fails unless the group can follow; returns what that would destroy. */
  private Optional<String> check(ModeStatus status, ShownSource shown) {
    SourceFacts source = shown.facts();
    if (source.isStopped() && !status.role().followsSource()) {
      throw new CommandFailedException(
          "nothing was changed: a switchover has stopped the source %s, so this group probably has the newer data. To go back, run this command at the source instead"
              .formatted(source.address()));
    }
    try (Nodes nodes = Nodes.of(group.supervisor(), group.name())) {
      FollowChecks.require(nodes, source);
      if (!options.isForced() && !status.role().followsSource()) {
        nodes.all().stream()
            .filter(
                node -> node == nodes.master() || node.info().upstream().priority().orElse(1) != 0)
            .forEach(this::requireReadOnly);
      }
      long keys =
          nodes.all().stream()
              .mapToLong(n -> n.info().keyspace().keysIn(Optional.empty()))
              .max()
              .orElse(0);
      if (keys == 0) {
        return Optional.empty();
      }
      String loss =
          "this replaces the %s of the %s group at %s with the %s of the source %s"
              .formatted(
                  Amounts.keys(keys),
                  status.role().wireName(),
                  nodes.master().address(),
                  Amounts.keys(source.keys()),
                  source.address());
      Optional<String> doubt =
          FollowChecks.signOfTheWrongGroup(source, keys, isWrittenTo(nodes.master()))
              .or(() -> shown.signOfTheNewerSite(nodes.master().address()));
      boolean mayReplace =
          options.discards()
              || (status.role().takesWrites() && shown.hasAllWritesOf(nodes.master().address()));
      if (!mayReplace || (doubt.isPresent() && !options.isForced())) {
        throw new CommandFailedException(
            "nothing was changed, because %s.%s Check that the profile is that of the future standby. If it is, take a backup, and use --discard%s"
                .formatted(
                    loss,
                    doubt.map(why -> " " + why + "." + howToKeep(status)).orElse(""),
                    doubt.isPresent() ? " --force" : ""));
      }
      return Optional.of(loss);
    }
  }

  private String howToKeep(ModeStatus status) {
    return status.role().followsSource()
        ? " To keep this group's data, run 'sentinel standby promote %s'.".formatted(group.name())
        : "";
  }

  /**
   * For a node that can become the head. The supervisors name that as the master, so only this
   * setting keeps the applications' writes out.
   */
  private void requireReadOnly(NodeConnection node) {
    try {
      List<RespValue> setting =
          node.attempt("CONFIG", "GET", "replica-read-only")
              .map(RespClient::elements)
              .orElse(List.of());
      if (setting.stream().map(RespClient::text).anyMatch("no"::equals)) {
        throw new CommandFailedException(
            "nothing was changed: in a standby, %s would take writes that the source never gets. Run 'sentinel set-server %s replica-read-only yes' first"
                .formatted(node.address(), group.name()));
      }
    } catch (IOException e) {
      throw NodeConnection.failure(node.address().toString(), e);
    }
  }

  private static boolean isWrittenTo(NodeConnection node) {
    long before = node.info().keyspace().changes();
    return node.isMaster()
        && Poll.every(Duration.ofMillis(250))
            .atMost(Duration.ofSeconds(1))
            .until(() -> Nodes.refreshed(node).info().keyspace().changes() != before);
  }
}
