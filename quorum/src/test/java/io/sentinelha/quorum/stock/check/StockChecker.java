package io.sentinelha.quorum.stock.check;

import io.sentinelha.quorum.stock.Decision;
import io.sentinelha.quorum.stock.check.World.Configuration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Visits every state within some bounds, and checks three invariants.
 *
 * <ol>
 *   <li>Within the promise, every later master has every acknowledged write.
 *   <li>Outside it, the same holds for each such write of which a copy is left. The only exception
 *       is in {@link LeaderSteps#mayLoseOtherCopies}.
 *   <li>Once all answer, the leader promotes a server or asks the operator. After a single fault,
 *       it promotes one.
 * </ol>
 */
final class StockChecker {

  /**
   * @param violation the first one found, with its trace
   * @param questions in how many states the leader would ask the operator
   */
  record Result(long states, long questions, Optional<String> violation) {}

  private final StockBounds bounds;
  private final Decisions decisions;
  private final Deque<World> open = new ArrayDeque<>();
  private long[] seen = new long[1 << 12];
  private long states;
  private long questions;
  private @Nullable String violation;

  private StockChecker(StockBounds bounds) {
    this.bounds = bounds;
    this.decisions = new Decisions(bounds);
  }

  /** Depth first, which needs little memory. */
  static Result check(StockBounds bounds) {
    return new StockChecker(bounds).run(List.of(), false);
  }

  /**
   * Breadth first, so that a violation has a short trace.
   *
   * @param opening how the first steps begin, as in a trace. They spare the search for a deep fault
   */
  static Result findShortest(StockBounds bounds, List<String> opening) {
    return new StockChecker(bounds).run(opening, true);
  }

  private Result run(List<String> opening, boolean isBreadthFirst) {
    World first = new World(bounds.servers());
    if (bounds.hasProxy()) {
      ReplicaSetSteps.begin(bounds, first);
    }
    List<World> worlds = List.of(first);
    for (String step : opening) {
      worlds = after(worlds, step);
    }
    worlds.forEach(this::visit);
    while (violation == null && !open.isEmpty()) {
      expand(isBreadthFirst ? open.removeFirst() : open.removeLast(), this::visit);
    }
    return new Result(states, questions, Optional.ofNullable(violation));
  }

  private List<World> after(List<World> worlds, String step) {
    Map<Long, World> found = new LinkedHashMap<>();
    for (World world : worlds) {
      int length = world.trace().length();
      expand(
          world,
          next -> {
            if (next.trace().substring(length).contains(step)) {
              found.putIfAbsent(hash(next), next);
            }
          });
    }
    if (found.isEmpty()) {
      throw new IllegalArgumentException("no such step: " + step);
    }
    return List.copyOf(found.values());
  }

  private void expand(World world, Consumer<World> successors) {
    new ServerSteps(bounds, world, successors).all();
    new SupervisorSteps(bounds, world, successors).all();
    for (int leader = 0; leader < SupervisorSteps.LEADERS; leader++) {
      new LeaderSteps(bounds, decisions, world, leader, successors).all();
    }
    if (bounds.hasProxy()) {
      new ReplicaSetSteps(bounds, world, successors).all();
    }
  }

  private long hash(World world) {
    return world.hash(world.used(Fault.PROMOTION) < bounds.limit(Fault.PROMOTION));
  }

  private void visit(World world) {
    if (world.violation != null) {
      fail(world.violation, world);
    } else if (insert(seen, hash(world))) {
      open.add(world);
      checkRecovery(world);
      if (++states > seen.length / 4 * 3L) {
        long[] larger = new long[2 * seen.length];
        Arrays.stream(seen).filter(hash -> hash != 0).forEach(hash -> insert(larger, hash));
        seen = larger;
      }
    }
  }

  /** All faults end. The latest configuration spreads, and one more leader fences every server. */
  private void checkRecovery(World world) {
    World next = world.after("all answer, and a leader fences every server", 0, 0);
    Configuration latest =
        world.announced.stream().max(Comparator.comparingInt(Configuration::epoch)).orElse(null);
    for (int number = 0; number < World.SUPERVISORS; number++) {
      SupervisorSteps.adopt(next, number, latest);
    }
    SupervisorSteps election = new SupervisorSteps(bounds, next, any -> {});
    // After a tie within one epoch, two supervisors still name the same master, or soon will.
    List<Integer> voters =
        MAJORITIES.stream()
            .filter(majority -> election.count(next, majority))
            .findFirst()
            .orElse(List.of());
    if (voters.isEmpty()) {
      return;
    }
    ModelSupervisor leader = next.supervisors[voters.get(0)];
    for (int server = 0; server < world.knownServers(); server++) {
      ModelServer reply = world.servers[server].info();
      reply.upstream = ModelServer.FENCED;
      reply.isLinked = false;
      reply.isRewriting = false;
      leader.replies[server] = reply;
    }
    decisions
        .of(next, leader)
        .decisions()
        .forEach(decision -> checkRecovery(next, leader, decision));
  }

  private static final List<List<Integer>> MAJORITIES =
      List.of(List.of(0, 1, 2), List.of(0, 1), List.of(0, 2), List.of(1, 2));

  private void checkRecovery(World world, ModelSupervisor leader, Decision decision) {
    if (decision instanceof Decision.Promote promote) {
      boolean isExcused =
          LeaderSteps.mayLoseOtherCopies(
              bounds, world, leader, LeaderSteps.index(promote.server()));
      if (!isExcused
          && (world.acknowledged & ~world.servers[LeaderSteps.index(promote.server())].data) != 0) {
        fail(
            "an acknowledged write is lost: "
                + promote.server()
                + " is promoted, because "
                + promote.proof().text(),
            world);
      }
    } else if (decision instanceof Decision.Wait wait && !isForRemovedMember(world, wait)) {
      fail("the group waits, although all answer: " + decision, world);
    } else if (decision instanceof Decision.AskOperator) {
      questions++;
      if (hadSingleFault(world)) {
        fail("a single fault needs an operator: " + decision, world);
      }
    }
  }

  /** Such a server has not left the set, and no supervisor asks it any more. */
  private boolean isForRemovedMember(World world, Decision.Wait wait) {
    return !world.known(bounds).members().containsAll(wait.servers());
  }

  /**
   * One server has restarted or was out of reach, and the leader that followed may have stopped.
   */
  private static boolean hadSingleFault(World world) {
    int faults =
        world.used(Fault.RESTART)
            + world.used(Fault.SHORT_FILE)
            + world.used(Fault.EMPTY_DISK)
            + world.used(Fault.LOST_STATE)
            + world.used(Fault.REMOVAL);
    return faults + world.used(Fault.ELECTION) <= 1;
  }

  private void fail(String what, World world) {
    if (violation == null) {
      violation = what + "\n" + world.trace();
    }
  }

  /** Adds to an open-addressing hash table; false if the value was there. */
  private static boolean insert(long[] table, long value) {
    int slot = (int) value & (table.length - 1);
    while (table[slot] != 0 && table[slot] != value) {
      slot = (slot + 1) & (table.length - 1);
    }
    boolean isNew = table[slot] == 0;
    table[slot] = value;
    return isNew;
  }
}
