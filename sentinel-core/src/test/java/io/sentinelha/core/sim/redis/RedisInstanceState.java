package io.sentinelha.core.sim.redis;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.sim.SimulatedConnection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The Redis Sentinel model's state for one master, replica or peer, including its links. */
final class RedisInstanceState {

  static final long NEVER = -1;

  /** The progress of pointing a replica at the new master. */
  enum Reconfiguration {
    NONE,
    SENT,
    IN_PROGRESS,
    DONE
  }

  final Endpoint address;
  final LinkId link;

  /** A peer's ID, or the run ID from a server's last INFO. */
  String runId = "";

  // Links. A link counts as open from the start of the attempt until it fails.
  @Nullable SimulatedConnection command;
  @Nullable SimulatedConnection pubsub;
  boolean commandOpen;
  long attempts;
  long lastAttempt = NEVER;
  long commandSince = NEVER;
  long pubsubSince = NEVER;
  long lastHeard = NEVER;

  // Liveness.
  long pingSince;
  long lastPing = NEVER;
  long lastPong;
  long lastValid;
  long lastHello = NEVER;

  long downSince = NEVER;
  long lastDownAt = NEVER;

  // From a server's INFO.
  long infoAt = NEVER;
  Role role;
  long roleSince;
  int priority = 100;
  long offset;
  long linkDownMillis;
  boolean linkUp;
  Optional<Endpoint> follows = Optional.empty();
  long followsSince;
  Reconfiguration reconfiguration = Reconfiguration.NONE;
  long reconfiguringSince = NEVER;

  // From a peer's replies.
  boolean saysDown;
  long answeredAt = NEVER;
  Optional<String> leader = Optional.empty();
  long leaderEpoch;

  RedisInstanceState(Endpoint address, LinkId link, Role role, long now) {
    this.address = address;
    this.link = link;
    this.role = role;
    this.roleSince = now;
    this.followsSince = now;
    this.pingSince = now;
    this.lastPong = now;
    this.lastValid = now;
  }

  boolean isDown() {
    return downSince != NEVER;
  }

  /** Applies an INFO reply. Absent fields keep their values. */
  void reported(NodeInfo info, long now) {
    runId = info.isFrom(runId) ? runId : info.runId();
    linkDownMillis = info.upstream().link().downSeconds() * 1_000;
    if (info.upstream().link().master().isPresent()
        && !info.upstream().link().master().equals(follows)) {
      follows = info.upstream().link().master();
      followsSince = now;
    }
    info.upstream().link().up().ifPresent(up -> linkUp = up);
    info.upstream().priority().ifPresent(p -> priority = p);
    info.upstream().offset().ifPresent(o -> offset = o);
    info.replication()
        .role()
        .filter(r -> r != role)
        .ifPresent(r -> {
          role = r;
          roleSince = now;
          followsSince = now;
        });
    infoAt = now;
  }
}
