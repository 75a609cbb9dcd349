package io.sentinelha.core.sim.redis;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The Redis Sentinel model's state for one monitored master. */
final class RedisMasterState {

  /** The stages of a failover. */
  enum Stage {
    NONE,
    WAIT_START,
    SELECT,
    SEND_PROMOTION,
    WAIT_PROMOTION,
    RECONFIGURE,
    UPDATE
  }

  final String name;
  final long id;
  final PrimarySettings settings;
  RedisInstanceState node;
  final Map<Endpoint, RedisInstanceState> replicas = new LinkedHashMap<>();
  final Map<String, RedisInstanceState> peers = new LinkedHashMap<>();

  long configEpoch;
  Optional<String> leader = Optional.empty();
  long leaderEpoch;

  long objectivelyDownSince = RedisInstanceState.NEVER;
  Stage stage = Stage.NONE;
  long stageSince;
  long failoverEpoch;

  /** No new attempt starts within twice the failover timeout of this time. */
  long failoverStart;

  boolean forced;
  @Nullable RedisInstanceState promoted;

  RedisMasterState(String name, long id, PrimarySettings settings, RedisInstanceState node) {
    this.name = name;
    this.id = id;
    this.settings = settings;
    this.node = node;
    this.failoverStart = -2 * settings.failoverTimeoutMillis();
  }

  /** The current address: that of the promoted replica once its promotion is confirmed. */
  Endpoint address() {
    boolean moved = stage == Stage.RECONFIGURE || stage == Stage.UPDATE;
    return moved && promoted != null ? promoted.address : node.address;
  }

  boolean isObjectivelyDown() {
    return objectivelyDownSince != RedisInstanceState.NEVER;
  }

  void enter(Stage next, long now) {
    stage = next;
    stageSince = now;
  }

  int voters() {
    return peers.size() + 1;
  }

  List<RedisInstanceState> dataNodes() {
    List<RedisInstanceState> all = new ArrayList<>();
    all.add(node);
    all.addAll(replicas.values());
    return all;
  }
}
