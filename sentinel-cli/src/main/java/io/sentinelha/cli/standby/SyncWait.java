package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.core.engine.History;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.LinkStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Waits until every running node of a standby follows the source, and says what it waits for. */
record SyncWait(ModeClient group) {

  private static final Duration INTERVAL = Duration.ofMillis(250);

  /** A long sync is mentioned again after this time. */
  private static final long REMINDER_SECONDS = 10;

  /**
   * @param undo returns the group to its former role, if that is still possible
   */
  void await(Duration timeout, BooleanSupplier undo) {
    Poll poll = Poll.every(INTERVAL).atMost(timeout);
    Poll stuck = Poll.every(INTERVAL).atMost(ModeClient.PATIENCE);
    while (true) {
      ModeStatus status = group.status();
      Optional<String> obstacle = obstacle(status, poll.elapsed().toSeconds());
      if (obstacle.isEmpty()) {
        return;
      }
      LinkStatus.State state = status.link().map(LinkStatus::state).orElse(LinkStatus.State.IDLE);
      if (state == LinkStatus.State.SYNCING || status.isLinked()) {
        stuck.restart();
      }
      // Just after the change of role, a proxy may still report its earlier verdict.
      if (state == LinkStatus.State.DIVERGED
          && status.role() == Kind.STANDBY
          && !status.isLinked()) {
        throw unfinished(
            obstacle.get()
                + ". The standby has kept its data. Promote it, or replace its data with --discard");
      }
      if (poll.elapsed().toSeconds() >= 2) {
        group.progress().waiting(obstacle.get());
      }
      boolean isStuck = stuck.isOver();
      if (isStuck && undo.getAsBoolean()) {
        throw new CommandFailedException(
            "the sync has failed, and the group has its former role and data again: "
                + obstacle.get());
      }
      if (isStuck || !poll.awaitNext()) {
        throw unfinished(
            obstacle.get()
                + ". The group is a standby now, takes no writes, and keeps trying. Run the command again to wait longer. If the source is a standby too, no site takes writes: run 'sentinel standby promote' at the one with the good data");
      }
    }
  }

  private Optional<String> obstacle(ModeStatus status, long seconds) {
    if (!status.role().followsSource()) {
      throw new CommandFailedException("another command has changed the role meanwhile");
    }
    long rounded = seconds - seconds % REMINDER_SECONDS;
    String time = rounded > 0 ? " (" + rounded + " s so far)" : "";
    if (!status.isLinked() || status.role().mayDiscardData()) {
      return Optional.of(
          status
              .link()
              .map(link -> describe(link, status, time))
              .orElse("no proxy reports on the link"));
    }
    return replicaWithoutData(time);
  }

  /** Asks the nodes, because a supervisor's last INFO of a replica may be older than the sync. */
  private Optional<String> replicaWithoutData(String time) {
    try (Nodes nodes = Nodes.of(group.supervisor(), group.name())) {
      Optional<String> id = nodes.master().info().history().map(History::id);
      return nodes.replicas().stream()
          .filter(node ->
              !node.info().upstream().link().isUp()
                  || !node.info().history().map(History::id).equals(id))
          .findFirst()
          .map(node -> "the replica " + node.address() + " copies the data from the head" + time);
    } catch (CommandFailedException e) {
      if (e.status() == CommandFailedException.ACCESS_DENIED) {
        throw e;
      }
      return Optional.of(e.text()); // The supervisors will mark the node as down.
    }
  }

  private static String describe(LinkStatus link, ModeStatus status, String time) {
    return switch (link.state()) {
      case SYNCING, STREAMING ->
          "the head %s copies %s from %s%s"
              .formatted(
                  status.head(),
                  Amounts.bytes(Math.max(0, link.source().dataBytes())),
                  link.reason(),
                  time);
      case IDLE ->
          time.isEmpty() // A node tries to connect only once a second.
              ? "the head " + status.head() + " connects to the link"
              : "the head %s has not reached the link at %s; check that address, and that it uses TLS only if the head does"
                  .formatted(status.head(), status.linkAddress());
      case WAITING, DIVERGED -> link.reason();
    };
  }

  private static CommandFailedException unfinished(String text) {
    return new CommandFailedException(CommandFailedException.NOT_REPLICATING, text);
  }
}
