package io.sentinelha.quorum.stock.check;

import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.stock.Decision;
import io.sentinelha.quorum.stock.Facts;
import io.sentinelha.quorum.stock.Server;
import io.sentinelha.quorum.stock.ServerSet;
import io.sentinelha.quorum.stock.Succession;
import io.sentinelha.quorum.stock.Successor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Asks the product's {@link Successor} what a leader may do, and remembers the answers. */
final class Decisions {

  /**
   * @param decisions one for each server that the leader could prefer
   */
  record Choices(List<Decision> decisions, Facts facts) {}

  private final StockBounds bounds;
  private final Map<Long, Choices> known = new HashMap<>();

  Decisions(StockBounds bounds) {
    this.bounds = bounds;
  }

  Choices of(World world, ModelSupervisor leader) {
    long key = World.mix(world.hashOfHistories(), World.code(leader.replicaSet));
    key =
        World.mix(
            key,
            leader.lastMaster
                | (leader.isCertain ? 8 : 0)
                | (leader.isLatest ? 16 : 0)
                | leader.ownEpoch << 5
                | world.knownServers() << 12);
    for (Optional<Succession> succession : successions(world, leader)) {
      key = World.mix(key, World.code(succession));
    }
    for (int i = 0; i < bounds.servers(); i++) {
      ModelServer reply = leader.replies[i];
      key = World.mix(key, reply == null ? -1 : reply.code());
    }
    return known.computeIfAbsent(key, any -> decide(world, leader));
  }

  private static List<Optional<Succession>> successions(World world, ModelSupervisor leader) {
    Stream<Optional<Succession>> earlier =
        world.announced.stream()
            .filter(c -> c.epoch() < leader.ownEpoch)
            .map(World.Configuration::succession);
    return Stream.of(
            world.successions(leader.ownEpoch, leader.lastMaster).stream(),
            earlier,
            Stream.of(world.committed))
        .flatMap(all -> all)
        .toList();
  }

  private static Optional<ReplicationPosition> stoppedAt(
      World world, ModelSupervisor leader, int server) {
    return world
        .stop
        .filter(seen -> seen.server() == server && seen.master() == leader.lastMaster)
        .filter(seen -> seen.epoch() == leader.ownEpoch)
        .map(World.Stop::at);
  }

  private Choices decide(World world, ModelSupervisor leader) {
    List<Server> fenced = new ArrayList<>();
    List<String> unfenced = new ArrayList<>();
    for (int i = 0; i < world.knownServers(); i++) {
      ModelServer reply = leader.replies[i];
      if (reply == null) {
        unfenced.add(World.NAMES.get(i));
      } else {
        fenced.add(reply.report(World.NAMES.get(i), bounds.files(), stoppedAt(world, leader, i)));
      }
    }
    List<String> eligible =
        World.NAMES.subList(0, bounds.servers() - (bounds.hasPriorityZero() ? 1 : 0));
    Optional<ServerSet> set = Optional.ofNullable(leader.replicaSet);
    String last = World.NAMES.get(leader.lastMaster);
    OptionalLong epoch = leader.isLatest ? OptionalLong.of(leader.ownEpoch) : OptionalLong.empty();
    List<Facts> all = new ArrayList<>();
    for (String first : eligible) {
      List<String> order = Stream.concat(Stream.of(first), eligible.stream()).distinct().toList();
      for (Optional<Succession> succession : successions(world, leader)) {
        all.add(
            new Facts(
                set,
                last,
                leader.isCertain,
                epoch,
                fenced,
                unfenced,
                order,
                world.forks,
                succession));
      }
    }
    return new Choices(
        all.stream().map(facts -> new Successor(facts).decide()).distinct().toList(), all.get(0));
  }
}
