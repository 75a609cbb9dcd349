package io.sentinelha.core.sim.redis;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.sim.redis.RedisInstanceState.Reconfiguration;
import io.sentinelha.core.sim.redis.RedisMasterState.Stage;
import java.util.Optional;

/**
 * The Redis Sentinel model's handling of replies from an instance. Replies to REPLICAOF are
 * ignored; only INFO confirms a role change.
 */
final class RedisReplyHandler {

  private static final int HELLOS_BEFORE_DEMOTION = 4;

  private final RedisSentinel self;
  private final RedisMasterState master;
  private final RedisInstanceState from;
  private final boolean isPeer;
  private final long now;

  RedisReplyHandler(
      RedisSentinel self, RedisMasterState master, RedisInstanceState from, boolean isPeer) {
    this.self = self;
    this.master = master;
    this.from = from;
    this.isPeer = isPeer;
    this.now = self.localNow();
  }

  void handle(Event event) {
    if (event instanceof Event.PingAnswered answer) {
      from.lastPong = now;
      if (answer.reply().isSignOfLife()) {
        from.lastValid = now;
        from.pingSince = RedisInstanceState.NEVER;
      }
    } else if (event instanceof Event.HelloAnswered answer) {
      from.lastHello = answer.accepted() ? now : from.lastHello;
    } else if (event instanceof Event.HelloHeard heard) {
      from.lastHeard = now;
      self.onHello(heard.payload());
    } else if (event instanceof Event.InfoAnswered answer) {
      answer.info().ifPresent(this::report);
    } else if (event instanceof Event.IsDownAnswered answer && isPeer) {
      from.answeredAt = now;
      from.saysDown = answer.down();
      if (!answer.leader().equals("*")) {
        from.leader = Optional.of(answer.leader());
        from.leaderEpoch = answer.leaderEpoch();
      }
    }
  }

  private void report(NodeInfo info) {
    Role before = from.role;
    boolean isMaster = from == master.node;
    if (isMaster) {
      for (Endpoint replica : info.replication().attached().all()) {
        if (!master.replicas.containsKey(replica) && !replica.equals(from.address)) {
          self.addReplica(master, replica);
          RedisInstanceState added = master.replicas.get(replica);
          if (added != null) {
            self.publishEvent("+slave", self.subject(master, added));
            self.flush();
          }
        }
      }
    }
    from.reported(info, now);
    if (from.role != before) {
      boolean expected = from.role == (isMaster ? Role.PRIMARY : Role.REPLICA);
      String words = " new reported role is " + from.role.wireName();
      self.publishEvent(
          expected ? "+role-change" : "-role-change", self.subject(master, from) + words);
    }
    if (self.isTilted() || isMaster) {
      return;
    }
    if (from.role == Role.PRIMARY) {
      claimsToBeMaster();
    } else {
      followsSomebody();
    }
  }

  private void claimsToBeMaster() {
    if (from == master.promoted && master.stage == Stage.WAIT_PROMOTION) {
      master.configEpoch = master.failoverEpoch;
      master.enter(Stage.RECONFIGURE, now);
      self.flush();
      self.publishEvent("+promoted-slave", self.subject(master, from));
      self.publishEvent("+failover-state-reconf-slaves", self.subject(master));
      master.dataNodes().forEach(n -> n.lastHello = RedisInstanceState.NEVER);
      master.peers.values().forEach(p -> p.lastHello = RedisInstanceState.NEVER);
      return;
    }
    long wait = HELLOS_BEFORE_DEMOTION * RedisPeriods.PUBLISH;
    boolean demote =
        from != master.promoted
            && masterLooksSane()
            && noDownFor(wait)
            && now - from.roleSince > wait;
    if (demote && point(master.node.address)) {
      self.publishEvent("+convert-to-slave", self.subject(master, from));
    }
  }

  private void followsSomebody() {
    Optional<Endpoint> wanted = Optional.of(master.node.address);
    long wait = master.settings.failoverTimeoutMillis();
    boolean wanders =
        from.follows.isPresent()
            && !from.follows.equals(wanted)
            && master.stage == Stage.NONE
            && masterLooksSane()
            && noDownFor(wait)
            && now - from.followsSince > wait;
    if (wanders && point(master.node.address)) {
      self.publishEvent("+fix-slave-config", self.subject(master, from));
    }
    RedisInstanceState promoted = master.promoted;
    if (promoted == null) {
      return;
    }
    boolean follows = from.follows.equals(Optional.of(promoted.address));
    if (from.reconfiguration == Reconfiguration.SENT && follows) {
      from.reconfiguration = Reconfiguration.IN_PROGRESS;
      self.publishEvent("+slave-reconf-inprog", self.subject(master, from));
    }
    if (from.reconfiguration == Reconfiguration.IN_PROGRESS && from.linkUp) {
      from.reconfiguration = Reconfiguration.DONE;
      self.publishEvent("+slave-reconf-done", self.subject(master, from));
    }
  }

  private boolean point(Endpoint at) {
    return self.sendCommand(from, new LinkRequest.ChangeRole(Optional.of(at), Guard.OFF, false));
  }

  private boolean noDownFor(long period) {
    boolean clean = from.lastDownAt == RedisInstanceState.NEVER || now - from.lastDownAt > period;
    return clean && !from.isDown();
  }

  private boolean masterLooksSane() {
    RedisInstanceState node = master.node;
    return node.role == Role.PRIMARY
        && !node.isDown()
        && !master.isObjectivelyDown()
        && node.infoAt != RedisInstanceState.NEVER
        && now - node.infoAt < 2 * RedisPeriods.INFO;
  }
}
