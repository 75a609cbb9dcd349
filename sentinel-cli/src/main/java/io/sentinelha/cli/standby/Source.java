package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.Instance;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.SourceFacts;
import io.sentinelha.quorum.standby.WriteStop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The source of a standby, as a switchover stops it and lets it write again. Supervisors of this
 * product do that for their group, also on nodes that restart. Elsewhere, each node is told.
 */
final class Source implements AutoCloseable {

  private static final String REPLICAS = "min-replicas-to-write";
  private static final String LAG = "min-replicas-max-lag";

  private final SupervisorClient client;
  private final SourceFacts facts;
  private final Optional<ModeClient> supervised;
  private final Nodes nodes;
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

  /** Fails unless {@link #stop} would reach everything that could take a write. */
  void requireStoppable(boolean isForced) {
    if (supervised.isPresent()) {
      supervisors = explained(supervised.get()::all);
      return;
    }
    List<Endpoint> down = unreachedReplicas();
    if (!isForced && !down.isEmpty()) {
      throw new CommandFailedException(
          "the source's replica %s is down, so it could return, be promoted and take writes. Start it, or send the source's Sentinels 'SENTINEL RESET %s' if it is gone for good"
              .formatted(down.get(0), facts.name()));
    }
    nodes.all().forEach(node -> set(node, REPLICAS, guardOf(node).minReplicas()));
  }

  /** The replicas that {@link #stop} and {@link #resume} miss, because they are down. */
  List<Endpoint> unreachedReplicas() {
    if (supervised.isPresent() || facts.sentinels().isEmpty()) {
      return List.of();
    }
    return client.request("REPLICAS", facts.name()).instances().stream()
        .filter(replica -> !replica.isRunning() && replica.address().isReachable())
        .map(Instance::address)
        .toList();
  }

  /** Returns once the master refuses writes. */
  void stop() {
    if (supervised.isEmpty()) {
      for (NodeConnection node : nodes.all()) {
        WriteStop stopped = guardOf(node).stopped();
        set(node, REPLICAS, stopped.minReplicas());
        set(node, LAG, stopped.maxLagSeconds());
      }
      return;
    }
    ModeClient group = supervised.get();
    ModeStatus status = group.settled();
    if (status.role() == Kind.PRIMARY) {
      group.change(status, Kind.STOPPED);
    }
    group.awaitEverywhere(supervisors, Kind.STOPPED);
    awaitMaster(group, true);
  }

  /** Undoes {@link #stop}, also that of an earlier command. */
  void resume() {
    if (supervised.isEmpty()) {
      for (NodeConnection node : nodes.all()) {
        WriteStop resumed = guardOf(node).resumed();
        set(node, LAG, resumed.maxLagSeconds());
        set(node, REPLICAS, resumed.minReplicas());
      }
      save();
      return;
    }
    ModeClient group = supervised.get();
    // A new record also supersedes a stop that an interrupted command has only begun.
    ModeStatus status = group.settled();
    boolean isDone = status.role().isStandby();
    while (!isDone) {
      status = group.change(status, Kind.PRIMARY);
      isDone = status.role() != Kind.STOPPED;
    }
    awaitMaster(group, false);
  }

  private void awaitMaster(ModeClient group, boolean isStopped) {
    Poll poll = Poll.every(ModeClient.INTERVAL).atMost(ModeClient.PATIENCE);
    while (guardOf(master()).isStopped() != isStopped) {
      group.pause(poll, "the source's supervisors have not changed " + REPLICAS + " on its master");
    }
  }

  /** Keeps an outside server's setting across a restart; returns the nodes that cannot. */
  List<Endpoint> save() {
    return supervised.isPresent()
        ? List.of()
        : nodes.all().stream().filter(node -> !rewrites(node)).map(Connection::address).toList();
  }

  private static boolean rewrites(NodeConnection node) {
    try {
      return node.attempt("CONFIG", "REWRITE").isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  /** Whether the node that was stopped as the master still is the master, and still is stopped. */
  boolean isStopped() {
    return guardOf(master()).isStopped()
        && Nodes.refreshed(master()).isMaster()
        && (facts.sentinels().isEmpty()
            || client.masterAddress(facts.name()).equals(master().address()));
  }

  private static WriteStop guardOf(NodeConnection node) {
    try {
      Map<String, String> settings = node.settings("min-replicas-*");
      return new WriteStop(
          Integer.parseInt(settings.getOrDefault(REPLICAS, "0")),
          Integer.parseInt(settings.getOrDefault(LAG, "0")));
    } catch (IOException e) {
      throw failure(node, e);
    }
  }

  private static void set(NodeConnection node, String name, int value) {
    try {
      node.call("CONFIG", "SET", name, Integer.toString(value));
    } catch (IOException e) {
      throw failure(node, e);
    }
  }

  private static CommandFailedException failure(NodeConnection node, IOException e) {
    return new CommandFailedException(
        "CONFIG failed on the source's server %s (%s). The login of --source-profile needs CONFIG GET and CONFIG SET there"
            .formatted(node.address(), Connection.reason(e)));
  }

  @Override
  public void close() {
    nodes.close();
  }
}
