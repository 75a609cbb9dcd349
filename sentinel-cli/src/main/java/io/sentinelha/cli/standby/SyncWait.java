package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.LinkStatus;
import java.time.Duration;
import java.util.Optional;

/** Waits until every running node of a standby follows the source, and says what it waits for. */
record SyncWait(RoleClient group) {

  private static final Duration INTERVAL = Duration.ofMillis(250);

  /** A long sync is mentioned again after this time. */
  private static final long REMINDER_SECONDS = 10;

  void await(Duration timeout) {
    Poll poll = Poll.every(INTERVAL).atMost(timeout);
    Poll stuck = Poll.every(INTERVAL).atMost(RoleClient.PATIENCE);
    while (true) {
      RoleStatus status = group.status();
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
      if (stuck.isOver() || !poll.awaitNext()) {
        throw unfinished(
            obstacle.get()
                + ". The group stays a standby and keeps trying; this command waits again");
      }
    }
  }

  private Optional<String> obstacle(RoleStatus status, long seconds) {
    if (!status.role().isStandby()) {
      throw new CommandFailedException("another command has changed the role meanwhile");
    }
    long rounded = seconds - seconds % REMINDER_SECONDS;
    String time = rounded > 0 ? " (" + rounded + " s so far)" : "";
    if (!status.isLinked() || status.role() == Kind.SEEDING) {
      return Optional.of(
          status
              .link()
              .map(link -> describe(link, status, time))
              .orElse("no proxy reports on the link"));
    }
    return group.supervisor().group(group.name()).nodes().stream()
        .filter(node -> node.running() && node.role().equals("replica") && !node.isLinked())
        .map(GroupStatus.Node::address)
        .findFirst()
        .map(replica -> "the replica " + replica + " copies the data from the head" + time);
  }

  private static String describe(LinkStatus link, RoleStatus status, String time) {
    return switch (link.state()) {
      case SYNCING, STREAMING ->
          "the head %s copies %s from %s%s"
              .formatted(
                  status.head(),
                  Amounts.bytes(Math.max(0, link.source().dataBytes())),
                  link.reason(),
                  time);
      case IDLE ->
          "the head %s has not reached the link at %s; check that address, and that it uses TLS only if the head does"
              .formatted(status.head(), status.linkAddress());
      case WAITING, DIVERGED -> link.reason();
    };
  }

  private static CommandFailedException unfinished(String text) {
    return new CommandFailedException(CommandFailedException.NOT_REPLICATING, text);
  }
}
