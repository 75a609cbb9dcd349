package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.LinkHealth;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Refuses a switchover after a skipped command, and prepares the full sync that repairs it. */
record SkippedCommands(ModeClient group) {

  void requireNone(Nodes own) {
    if (own.master().info().upstream().isIncomplete()
        || !counting(own).isEmpty()
        || isSaved(group.status())) {
      throw new CommandFailedException(
          "nothing was changed: a node of this standby has skipped a command of the source, so their data differs. Its log names the command. Give the nodes the source's release, modules and rename-command lines. Then run 'sentinel standby follow %s --discard' for a full sync, during which clients go on using the source"
              .formatted(group.name()));
    }
  }

  /** Fails if the link would end the present stream, and then could not bring a full sync. */
  void requireFullSync(ModeStatus status) {
    Optional<LinkHealth> link = LinkHealth.of(status.fields());
    String obstacle = link.map(LinkHealth::fullSyncObstacle).orElse("");
    if (!obstacle.isEmpty()) {
      throw new CommandFailedException("nothing was changed: " + obstacle);
    }
  }

  /**
   * Redis keeps its count through a full sync, where it would pass for a new fault. It is the only
   * evidence until the supervisors have it.
   */
  void resetCounts() {
    try (Nodes nodes = Nodes.of(group.supervisor(), group.name())) {
      for (NodeConnection node : counting(nodes)) {
        group.await(status ->
            status.role() != Kind.STANDBY || isSaved(status)
                ? ""
                : "the supervisor has not noticed the skipped command");
        try {
          node.call("CONFIG", "RESETSTAT");
        } catch (IOException e) {
          throw NodeConnection.failure(
              "the role was not changed. Restart %s, which counts skipped commands and refuses CONFIG RESETSTAT"
                  .formatted(node.address()),
              e);
        }
      }
    }
  }

  void awaitRepair() {
    group.await(status -> isSaved(status) ? "the standby still lacks a command of the source" : "");
  }

  private static List<NodeConnection> counting(Nodes nodes) {
    return nodes.all().stream()
        .filter(node -> node.info().keyStats().hasSkippedCommands())
        .toList();
  }

  private static boolean isSaved(ModeStatus status) {
    return status.memory().filter(saved -> saved.copy().isIncomplete()).isPresent();
  }
}
