package io.sentinelha.core.sim.redis;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.LinkRequest;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The Redis Sentinel model's handling of peer messages: hellos, down queries and vote requests. */
final class RedisPeerHandler {

  private final RedisSentinel self;
  private final Map<String, RedisMasterState> masters;

  RedisPeerHandler(RedisSentinel self, Map<String, RedisMasterState> masters) {
    this.self = self;
    this.masters = masters;
  }

  /** Answers IS-MASTER-DOWN-BY-ADDR, and votes if it names a candidate. */
  EngineReply.DownState answerDownQuery(LinkRequest.IsDown question) {
    Optional<RedisMasterState> found =
        masters.values().stream()
            .filter(m -> m.node.address.equals(question.address()))
            .findFirst();
    boolean down = found.isPresent() && found.get().node.isDown() && !self.isTilted();
    if (found.isEmpty() || question.candidate().isEmpty()) {
      return new EngineReply.DownState(down, "*", 0);
    }
    Optional<String> voted = self.vote(found.get(), question.epoch(), question.candidate().get());
    return new EngineReply.DownState(down, voted.orElse("*"), found.get().leaderEpoch);
  }

  void onHello(String payload) {
    String[] f = payload.split(",", -1);
    @Nullable RedisMasterState master = f.length == 8 ? masters.get(f[4]) : null;
    if (master == null || f[2].equals(self.runId())) {
      return;
    }
    Endpoint from = new Endpoint(f[0], Integer.parseInt(f[1]));
    RedisInstanceState peer = findOrAddPeer(master, f[2], from);
    long epoch = Long.parseLong(f[3]);
    if (epoch > self.currentEpoch) {
      self.adopt(epoch);
    }
    long config = Long.parseLong(f[7]);
    if (config > master.configEpoch) {
      master.configEpoch = config;
      Endpoint to = new Endpoint(f[5], Integer.parseInt(f[6]));
      if (to.equals(master.node.address)) {
        self.flush();
      } else {
        self.publishEvent("+config-update-from", self.subject(master, peer));
        self.moveTo(master, to);
      }
    }
  }

  private RedisInstanceState findOrAddPeer(RedisMasterState master, String id, Endpoint from) {
    RedisInstanceState known = master.peers.get(id);
    if (known != null && known.address.equals(from)) {
      return known;
    }
    if (known != null) {
      self.forget(known);
      master.peers.remove(id);
    } else {
      master.peers.values().stream()
          .filter(p -> p.address.equals(from))
          .findFirst()
          .ifPresent(gone -> {
            self.forget(gone);
            master.peers.remove(gone.runId);
          });
    }
    RedisInstanceState peer = self.addPeer(master, id, from);
    self.publishEvent(
        known != null ? "+sentinel-address-switch" : "+sentinel", self.subject(master, peer));
    self.flush();
    return peer;
  }
}
