package io.sentinelha.core.sim.redis;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The Redis Sentinel model's timer work for one master: reconnects, PING, INFO and down detection.
 */
final class RedisMonitor {

  private static final int ANSWERS_VALID_PERIODS = 5;

  private final RedisSentinel self;
  private final RedisMasterState master;
  private final long now;

  RedisMonitor(RedisSentinel self, RedisMasterState master) {
    this.self = self;
    this.master = master;
    this.now = self.localNow();
  }

  void tick() {
    List<RedisInstanceState> nodes = new ArrayList<>(master.dataNodes());
    List<RedisInstanceState> peers = new ArrayList<>(master.peers.values());
    monitor(master.node, false);
    if (!self.isTilted()) {
      checkObjectivelyDown();
      RedisFailover leading = new RedisFailover(self, master);
      if (leading.startIfNeeded()) {
        ask(true);
      }
      leading.advance();
      ask(false);
    }
    nodes.stream().filter(n -> n != master.node).forEach(n -> monitor(n, false));
    peers.forEach(p -> monitor(p, true));
  }

  private void monitor(RedisInstanceState instance, boolean isPeer) {
    reconnect(instance, isPeer);
    if (instance.commandOpen && instance.command != null) {
      sendPeriodicCommands(instance, isPeer);
    }
    if (!self.isTilted()) {
      checkSubjectivelyDown(instance);
    }
  }

  private void reconnect(RedisInstanceState instance, boolean isPeer) {
    boolean complete = instance.command != null && (isPeer || instance.pubsub != null);
    boolean early =
        instance.lastAttempt != RedisInstanceState.NEVER
            && now - instance.lastAttempt < RedisPeriods.PING;
    if (complete || early || !instance.address.isReachable()) {
      return;
    }
    instance.lastAttempt = now;
    if (instance.command == null) {
      self.open(instance, ChannelKind.COMMAND);
      sentPing(instance);
    }
    if (!isPeer && instance.pubsub == null) {
      self.open(instance, ChannelKind.PUBSUB);
    }
  }

  private void sentPing(RedisInstanceState instance) {
    instance.lastPing = now;
    if (instance.pingSince == RedisInstanceState.NEVER) {
      instance.pingSince = now;
    }
  }

  private void sendPeriodicCommands(RedisInstanceState instance, boolean isPeer) {
    if (!isPeer
        && (instance.infoAt == RedisInstanceState.NEVER
            || now - instance.infoAt > infoPeriod(instance))) {
      self.sendCommand(instance, new LinkRequest.Info());
    }
    long pingPeriod = Math.min(master.settings.downAfterMillis(), RedisPeriods.PING);
    boolean pinged =
        instance.lastPing != RedisInstanceState.NEVER && now - instance.lastPing <= pingPeriod / 2;
    if (now - instance.lastPong > pingPeriod && !pinged) {
      self.sendCommand(instance, new LinkRequest.Ping());
      sentPing(instance);
    }
    if (instance.lastHello == RedisInstanceState.NEVER
        || now - instance.lastHello > RedisPeriods.PUBLISH) {
      self.sendCommand(instance, hello());
    }
  }

  private long infoPeriod(RedisInstanceState instance) {
    boolean urgent =
        instance != master.node
            && (master.isObjectivelyDown()
                || master.stage != RedisMasterState.Stage.NONE
                || instance.linkDownMillis != 0);
    return urgent ? RedisPeriods.PING : RedisPeriods.INFO;
  }

  private LinkRequest.Hello hello() {
    String payload =
        String.join(
            ",",
            self.address.host(),
            Integer.toString(self.address.port()),
            self.runId(),
            Long.toString(self.currentEpoch),
            master.name,
            master.address().host(),
            Integer.toString(master.address().port()),
            Long.toString(master.configEpoch));
    return new LinkRequest.Hello(master.id, payload);
  }

  private void checkSubjectivelyDown(RedisInstanceState instance) {
    long downAfter = master.settings.downAfterMillis();
    long silence = silence(instance);
    closeStuckLinks(instance, downAfter);
    boolean actsAsReplica =
        instance == master.node
            && instance.role == Role.REPLICA
            && now - instance.roleSince > downAfter + 2 * RedisPeriods.INFO;
    boolean down = silence > downAfter || actsAsReplica;
    if (down && !instance.isDown()) {
      instance.downSince = now;
      instance.lastDownAt = now;
      self.publishEvent("+sdown", self.subject(master, instance));
    } else if (!down && instance.isDown()) {
      instance.downSince = RedisInstanceState.NEVER;
      self.publishEvent("-sdown", self.subject(master, instance));
    }
  }

  private long silence(RedisInstanceState instance) {
    if (instance.pingSince != RedisInstanceState.NEVER) {
      return now - instance.pingSince;
    }
    return instance.command == null ? now - instance.lastValid : 0;
  }

  private void closeStuckLinks(RedisInstanceState instance, long downAfter) {
    boolean stuck =
        instance.command != null
            && now - instance.commandSince > RedisPeriods.OLDEST_STUCK_LINK
            && instance.pingSince != RedisInstanceState.NEVER
            && now - instance.pingSince > downAfter / 2
            && now - instance.lastPong > downAfter / 2;
    if (stuck) {
      self.closeCommand(instance);
    }
    boolean mute =
        instance.pubsub != null
            && now - instance.pubsubSince > RedisPeriods.OLDEST_STUCK_LINK
            && now - instance.lastHeard > 3 * RedisPeriods.PUBLISH;
    if (mute) {
      self.closePubsub(instance);
    }
  }

  private void checkObjectivelyDown() {
    long agreeing =
        master.node.isDown()
            ? 1 + master.peers.values().stream().filter(p -> p.saysDown).count()
            : 0;
    boolean down = master.node.isDown() && agreeing >= master.settings.quorum();
    if (down && !master.isObjectivelyDown()) {
      master.objectivelyDownSince = now;
      String figures = " #quorum " + agreeing + "/" + master.settings.quorum();
      self.publishEvent("+odown", self.subject(master) + figures);
    } else if (!down && master.isObjectivelyDown()) {
      master.objectivelyDownSince = RedisInstanceState.NEVER;
      self.publishEvent("-odown", self.subject(master));
    }
  }

  private void ask(boolean forced) {
    for (RedisInstanceState peer : master.peers.values()) {
      boolean outdated =
          peer.answeredAt == RedisInstanceState.NEVER
              || now - peer.answeredAt > ANSWERS_VALID_PERIODS * RedisPeriods.ASK;
      if (outdated) {
        peer.saysDown = false;
        peer.leader = Optional.empty();
      }
      boolean early =
          !forced
              && peer.answeredAt != RedisInstanceState.NEVER
              && now - peer.answeredAt < RedisPeriods.ASK;
      if (master.node.isDown() && !early) {
        Optional<String> candidate =
            master.stage == RedisMasterState.Stage.NONE
                ? Optional.empty()
                : Optional.of(self.runId());
        self.sendCommand(
            peer,
            new LinkRequest.IsDown(master.id, master.node.address, self.currentEpoch, candidate));
      }
    }
  }
}
