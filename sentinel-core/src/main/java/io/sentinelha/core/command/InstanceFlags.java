package io.sentinelha.core.command;

import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.StringJoiner;

/**
 * Builds the {@code flags} field of a master, replica or supervisor. The order is fixed, because
 * clients search it for substrings.
 */
final class InstanceFlags {

  private final StringJoiner words = new StringJoiner(",");

  private InstanceFlags() {}

  private InstanceFlags with(String word, boolean holds) {
    if (holds) {
      words.add(word);
    }
    return this;
  }

  static String of(PrimaryView master, long now) {
    NodeView node = master.node();
    return new InstanceFlags()
        .with("s_down", node.isDown() || master.heldBackBy().isPresent()) // redis-py then skips it.
        .with("o_down", master.objectivelyDownSince() >= 0)
        .with("master", true)
        .with("disconnected", node.link().isLost(now))
        .with("failover_in_progress", master.isFailingOver())
        .with("force_failover", master.forced())
        .with("script_kill_sent", node.flags().scriptKillSent())
        .with("master_reboot", node.flags().restarted())
        .words
        .toString();
  }

  static String of(NodeView replica, long now) {
    InstanceFlags flags =
        new InstanceFlags()
            .with("s_down", replica.isDown())
            .with("slave", true)
            .with("disconnected", replica.link().isLost(now))
            .with("promoted", replica.flags().beingPromoted());
    replica.flags().reconfiguration().ifPresent(stage -> flags.with(stage, true));
    return flags.with("script_kill_sent", replica.flags().scriptKillSent()).words.toString();
  }

  static String of(PeerView peer, long now) {
    return new InstanceFlags()
        .with("s_down", peer.isDown())
        .with("sentinel", true)
        .with("disconnected", peer.link().isLost(now))
        .with("master_down", peer.saysPrimaryIsDown())
        .words
        .toString();
  }
}
