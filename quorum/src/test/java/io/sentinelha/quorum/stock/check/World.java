package io.sentinelha.quorum.stock.check;

import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.stock.ConfirmationRule;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.ServerSet;
import io.sentinelha.quorum.stock.Succession;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One state. It shares its parts with its predecessor, so each is copied before it is changed. */
@SuppressWarnings("EnumOrdinal") // States are packed into numbers.
final class World implements Cloneable {

  static final int SUPERVISORS = 3;
  static final List<String> NAMES = List.of("A", "B", "C", "D", "E");

  /** A configuration that a leader has announced. Its hello may arrive at any later time. */
  record Configuration(int attempt, int epoch, int master, Optional<Succession> succession) {}

  /** Where the master of a configuration was when this server's process had ended. */
  record Stop(int epoch, int master, int server, ReplicationPosition at) {}

  /** The steps so far, the latest first. */
  record Step(@Nullable Step before, String format, int first, int second) {}

  ModelServer[] servers;
  ModelSupervisor[] supervisors = new ModelSupervisor[SUPERVISORS];

  List<Configuration> announced = List.of();
  ForkLog forks = ForkLog.NONE;

  /** The latest one whose commit has ended. */
  Optional<Succession> committed = Optional.empty();

  Optional<Stop> stop = Optional.empty();
  int lastId = 1;

  /** The server to which the proxy's connection is open. */
  int barrier = ModelSupervisor.NONE;

  @Nullable ConfirmationRule rule;

  /** Write 0 is there from the start. */
  int acknowledged = 1;

  /** Four bits for each write: the history in which a client waits for it. */
  int awaited;

  /** The servers that have lost writes in a restart, and have not caught up since. */
  int damaged;

  boolean isWithinPromise = true;

  /** Four bits for each {@link Fault}. */
  private long used;

  @Nullable Step step;
  @Nullable String violation;

  World(int size) {
    servers = IntStream.range(0, size).mapToObj(i -> new ModelServer()).toArray(ModelServer[]::new);
    servers[0].upstream = ModelServer.MASTER;
    servers[0].isLinked = false;
    for (int i = 0; i < SUPERVISORS; i++) {
      supervisors[i] = new ModelSupervisor(size);
    }
  }

  /**
   * Begins a successor.
   *
   * @param format with %1$s and %2$s for the servers of these numbers, and %3$s and %4$s for the
   *     supervisors
   */
  World after(String format, int first, int second) {
    try {
      World next = (World) super.clone();
      next.servers = servers.clone();
      next.supervisors = supervisors.clone();
      next.step = new Step(step, format, first, second);
      return next;
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  ModelServer changeServer(int number) {
    servers[number] = servers[number].copy();
    return servers[number];
  }

  ModelSupervisor changeSupervisor(int number) {
    supervisors[number] = supervisors[number].copy();
    return supervisors[number];
  }

  int used(Fault fault) {
    return (int) (used >> (4 * fault.ordinal())) & 15;
  }

  World use(Fault fault) {
    used += 1L << (4 * fault.ordinal());
    return this;
  }

  /** How many servers the supervisors know, from the first one on. */
  int knownServers() {
    return servers.length - used(Fault.REMOVAL);
  }

  /** Those servers, with the operator's present setting of k. */
  ServerSet known(StockBounds bounds) {
    boolean isChanged = used(Fault.K_CHANGE) % 2 == 1;
    return new ServerSet(
        NAMES.subList(0, knownServers()),
        isChanged ? 3 - bounds.confirmations() : bounds.confirmations());
  }

  /** A role change or a restart ends all earlier fences of a server. */
  void disconnect(int server) {
    for (int i = 0; i < SUPERVISORS; i++) {
      ModelSupervisor each = supervisors[i];
      if (((each.connections | each.checked | each.kept) >> server & 1) != 0) {
        changeSupervisor(i).connections &= ~(1 << server);
        supervisors[i].checked &= ~(1 << server);
        supervisors[i].kept &= ~(1 << server);
      }
    }
    barrier = barrier == server ? ModelSupervisor.NONE : barrier;
  }

  /** The writes that some server still has. */
  int existing() {
    int all = 0;
    for (ModelServer server : servers) {
      all |= server.data;
    }
    return all;
  }

  /** Gives up the acknowledged writes other than these, which only a broken promise excuses. */
  void keepOnly(int writes, String how) {
    if ((acknowledged & ~writes) != 0 && isWithinPromise) {
      violation = "an acknowledged write is lost: " + how;
    }
    acknowledged &= writes;
  }

  /** The replicas that are linked to this master, and have these writes. */
  List<String> followers(int master, int writes) {
    List<String> names = new ArrayList<>(servers.length);
    for (int i = 0; i < servers.length; i++) {
      ModelServer replica = servers[i];
      if (replica.upstream == master
          && replica.isLinked
          && replica.id == servers[master].id
          && (writes & ~replica.data) == 0) {
        names.add(NAMES.get(i));
      }
    }
    return names;
  }

  /** Closes these histories, at the position that a master has now. */
  Optional<Succession> succession(int epoch, int master, int lastSeen) {
    List<String> seen = IntStream.rangeClosed(1, lastSeen).mapToObj(ModelServer::name).toList();
    return servers[master].position().map(start -> new Succession(epoch, start, seen, false));
  }

  /** Those that a supervisor with this configuration may have heard of. */
  List<Optional<Succession>> successions(int epoch, int master) {
    return epoch == 0
        ? List.of(
            Optional.of(
                new Succession(
                    0, ReplicationPosition.at(ModelServer.name(1), 1), List.of(), false)))
        : announced.stream()
            .filter(c -> c.epoch() == epoch && c.master() == master)
            .map(Configuration::succession)
            .toList();
  }

  /** What the leaders have read matters only while one may still promote a server. */
  long hash(boolean mayPromote) {
    long hash = mix(mix(hashOfData(), used), awaited);
    hash = mix(hash, barrier + 1 | damaged << 4 | (isWithinPromise ? 1 << 12 : 0));
    if (rule != null) {
      hash =
          mix(
              mix(hash, code(rule.set()) | (rule.hasAllServers() ? 1 << 12 : 0)),
              rule.version().hashCode());
    }
    for (ModelSupervisor supervisor : supervisors) {
      hash = mix(hash, supervisor.hash(mayPromote));
    }
    for (Configuration config : announced) {
      hash =
          mix(
              hash,
              config.attempt()
                  | config.epoch() << 4
                  | config.master() << 8
                  | code(config.succession()) << 12);
    }
    return hash;
  }

  long hashOfData() {
    long hash = mix(hashOfHistories(), acknowledged | lastId << 8);
    for (ModelServer server : servers) {
      hash = mix(hash, server.code());
    }
    return hash;
  }

  long hashOfHistories() {
    long hash = mix(stop.hashCode(), code(committed));
    for (ForkLog.Entry entry : forks.entries()) {
      Fork fork = entry.fork();
      hash =
          mix(
              hash,
              fork.parent().hashCode()
                  | (long) fork.child().hashCode() << 20
                  | fork.offset() << 40);
    }
    return hash;
  }

  static long code(Optional<Succession> succession) {
    return succession
        .map(last ->
            last.start().id().hashCode()
                | last.start().offset() << 20
                | (long) last.closed().size() << 30
                | last.epoch() << 36)
        .orElse(0L);
  }

  static long code(@Nullable ServerSet set) {
    if (set == null) {
      return 0;
    }
    long code = (long) set.confirmations() << 8;
    for (String member : set.members()) {
      code |= 1 << (member.charAt(0) - 'A');
    }
    return code;
  }

  static long code(@Nullable ReplicaSetRecord record) {
    return record == null
        ? 0
        : code(record.confirming())
            | code(record.deciding()) << 12
            | record.epoch() << 24
            | (long) record.leader().hashCode() << 32;
  }

  /** The finalizer of SplitMix64. */
  static long mix(long hash, long value) {
    long z = (Long.rotateLeft(hash, 23) ^ value) + 0x9e3779b97f4a7c15L;
    z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }

  /** The steps that have led here, one on each line. */
  String trace() {
    Deque<String> lines = new ArrayDeque<>();
    for (Step at = step; at != null; at = at.before()) {
      lines.addFirst(
          "  "
              + at.format()
                  .formatted(
                      NAMES.get(at.first()),
                      NAMES.get(at.second()),
                      "s" + (at.first() + 1),
                      "s" + (at.second() + 1)));
    }
    lines.addFirst("  A is the master, and all others replicate from it");
    return String.join("\n", lines);
  }
}
