package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Instance;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.SourceFacts;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The source of a standby, as a switchover stops it and lets it write again. Supervisors of this
 * product do that for their group, also on nodes that restart. Elsewhere, each node is told.
 */
final class Source implements AutoCloseable {

  private static final List<String> LEVELS = List.of("none", "guarded", "lossless", "linearizable");

  private final SupervisorClient client;
  private final SourceFacts facts;
  private final Optional<ModeClient> supervised;
  private final Nodes nodes;
  private final FurtherReplicas further;
  private List<SupervisorClient> supervisors = List.of();

  private Source(SupervisorClient client, SourceFacts facts, Progress progress) {
    this.client = client;
    this.facts = facts;
    boolean isLone = facts.sentinels().isEmpty();
    this.supervised =
        !isLone && keepsRole()
            ? Optional.of(new ModeClient(client, facts.name(), progress))
            : Optional.empty();
    this.nodes =
        isLone ? Nodes.of(client, client.endpoint(), List.of()) : Nodes.of(client, facts.name());
    this.further =
        supervised.isPresent() ? FurtherReplicas.NONE : FurtherReplicas.of(client, nodes);
  }

  /** Connects to the source that the link has reported. */
  static Source open(SourceFacts facts, Optional<Path> profile, Progress progress) {
    String addresses = facts.sentinels().isEmpty() ? facts.address() : facts.sentinels();
    SupervisorClient client =
        SupervisorClient.ofSource(
            profile, addresses.strip().replaceAll("[, ]+", ","), !facts.sentinels().isEmpty());
    return explained(() -> new Source(client, facts, progress));
  }

  /** With new connections. The profile is not read again, because it may be a pipe. */
  Source reopen(Progress progress) {
    return explained(() -> new Source(client, facts, progress));
  }

  /** The client layer's advice is about the options for the command's own group. */
  private static <T> T explained(Supplier<T> step) {
    try {
      return step.get();
    } catch (CommandFailedException e) {
      throw new CommandFailedException(
          e.status(),
          "at the source, "
              + e.text()
              + "\nThe source's logins and TLS files come only from the file of --source-profile");
    }
  }

  private boolean keepsRole() {
    try (SupervisorConnection session = client.open()) {
      if (!session
          .send(List.of("SENTINEL", "STANDBY", "STATUS", facts.name()))
          .isUnknownSubcommand()) {
        return session.info().containsKey("sentinelha_version");
      }
      if (session.info().containsKey("sentinelha_version")) {
        throw new CommandFailedException(
            client.address() + " runs an earlier release, which could undo the stop: upgrade it");
      }
      return false;
    }
  }

  NodeConnection master() {
    return nodes.master();
  }

  SourceFacts facts() {
    return facts;
  }

  /** Empty unless supervisors of this product monitor the source. */
  Optional<ModeClient> supervised() {
    return supervised;
  }

  /** A warning if the other group's level of write safety is below the source's. */
  Optional<String> lossOfSafety(ModeClient other) {
    return supervised
        .map(ModeClient::writeSafety)
        .filter(level -> LEVELS.indexOf(level) > LEVELS.indexOf(other.writeSafety()))
        .map(level ->
            "the source has write-safety %s, and this group only %s, so a failover here can lose more writes. After the switchover, raise the level as docs/durability.md describes"
                .formatted(level, other.writeSafety()));
  }

  /** Fails if the profile has led to another server than the link's. */
  void requireSameAsLink() {
    if (!master().info().runId().equals(facts.runId())) {
      throw new CommandFailedException(
          "nothing was changed: from here, %s is not the server %s that the link follows. Check --source-profile, or try again if the source has just failed over"
              .formatted(master().address(), facts.address()));
    }
  }

  /** The servers that the command itself changes, the master last. */
  List<ServerStop> servers() {
    return Stream.concat(further.reached().stream(), nodes.all().stream())
        .map(ServerStop::new)
        .filter(server -> supervised.isEmpty() || server.needsScriptStop())
        .toList();
  }

  /** Fails unless the servers accept the requests of {@link #stop}. */
  void requireStoppable() {
    if (supervised.isEmpty()) {
      servers().forEach(ServerStop::rehearseCommands);
    }
    servers().forEach(ServerStop::rehearseScripts);
  }

  /** Fails unless all supervisors answer, if the source has any. */
  void requireSupervisors() {
    try {
      supervised.ifPresent(group -> supervisors = group.all());
    } catch (CommandFailedException e) {
      throw new CommandFailedException(e.status(), "at the source, " + e.text());
    }
  }

  /** The replicas that no Sentinel lists, and that {@link #stop} misses. */
  List<Endpoint> unstoppableReplicas() {
    return further.missed();
  }

  /** The replicas that {@link #stop} and {@link #resume} miss, because they are down. */
  List<Endpoint> unreachedReplicas() {
    if (servers().isEmpty() || facts.sentinels().isEmpty()) {
      return List.of();
    }
    return client.request("REPLICAS", facts.name()).instances().stream()
        .filter(replica -> !replica.isRunning() && replica.address().isReachable())
        .map(Instance::address)
        .toList();
  }

  /** Returns once the master refuses writes. */
  void stop() {
    supervised.ifPresentOrElse(this::stop, () -> servers().forEach(ServerStop::stopCommands));
    servers().forEach(ServerStop::stopScripts);
  }

  private void stop(ModeClient group) {
    ModeStatus status = group.settled();
    if (status.role() == Kind.PRIMARY) {
      group.change(status, Kind.STOPPED);
    }
    group.awaitEverywhere(supervisors, Kind.STOPPED);
    awaitMaster(group, true);
  }

  /** Undoes {@link #stop}, also that of an earlier command. */
  void resume(SourceFiles files) {
    // The guard is set first and lifted last, because the link recognizes a stop by it.
    servers().forEach(server -> server.resumeScripts(files.mayRewrite()));
    if (supervised.isEmpty()) {
      servers().forEach(files::resume);
      return;
    }
    ModeClient group = supervised.get();
    // A new record also supersedes a stop that an interrupted command has only begun.
    ModeStatus status = group.settled();
    boolean isDone = status.role().followsSource();
    while (!isDone) {
      status = group.change(status, Kind.PRIMARY);
      isDone = status.role() != Kind.STOPPED;
    }
    awaitMaster(group, false);
  }

  private void awaitMaster(ModeClient group, boolean isStopped) {
    Poll poll = Poll.every(ModeClient.INTERVAL).atMost(ModeClient.PATIENCE);
    while (new ServerStop(master()).guard().isStopped() != isStopped) {
      group.pause(
          poll,
          "the source's supervisors have not changed " + ServerStop.REPLICAS + " on its master");
    }
  }

  /** Whether the node that was stopped as the master still is the master, and still is stopped. */
  boolean isStopped() {
    return new ServerStop(master()).isStopped()
        && Nodes.refreshed(master()).isMaster()
        && (facts.sentinels().isEmpty()
            || client.masterAddress(facts.name()).equals(master().address()));
  }

  @Override
  public void close() {
    further.reached().forEach(NodeConnection::close);
    nodes.close();
  }
}
