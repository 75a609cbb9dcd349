package io.sentinelha.core.sim.cluster;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.core.sim.run.RunOutcome;
import io.sentinelha.core.sim.run.Simulation;
import io.sentinelha.quorum.roster.ClusterMember;
import io.sentinelha.quorum.roster.ClusterPolicy;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.Roster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * A randomized run of the membership protocol, with joins, leaves, crashes, lost disks and
 * partitions.
 */
public final class RandomCluster {

  private static final int BEGIN_MILLIS = 20_000;
  private static final int FAULTS_MILLIS = 60_000;
  private static final int CALM_MILLIS = 60_000;

  private final MembershipSimulation world;
  private final Random random;
  private final List<NodeName> names = new ArrayList<>();
  private int lastId = 100;

  private RandomCluster(long seed) {
    world = new MembershipSimulation(seed);
    random = world.random;
  }

  /** Runs one seed. */
  public static RunOutcome run(long seed) {
    RandomCluster cluster = new RandomCluster(seed);
    Optional<String> rule = Optional.empty();
    String message = "";
    try {
      cluster.run();
    } catch (MembershipSimulation.MembershipViolation e) {
      rule = Optional.of(e.rule);
      message = String.valueOf(e.getMessage());
    }
    return new RunOutcome(
        seed,
        cluster.world.elections,
        cluster.world.now,
        0,
        0,
        Map.of(),
        cluster.world.elections,
        CALM_MILLIS,
        List.of(),
        Optional.empty(),
        rule,
        message,
        cluster.world.lines);
  }

  /** The program behind {@code bin/sim --cluster}. */
  public static void main(String[] args) throws IOException, InterruptedException {
    System.exit(
        Simulation.run(
            List.of(args), RandomCluster::run, RandomCluster::run, System.out, System.err));
  }

  private void run() {
    int count = 3 + random.nextInt(3);
    boolean searches = random.nextBoolean();
    long clean = random.nextBoolean() ? 10_000 : 0;
    ClusterPolicy rules =
        new ClusterPolicy(searches, count / 2 + 1, 1_000, 1 + random.nextInt(5_000), clean, 3);
    for (int i = 1; i <= count; i++) {
      Node node = world.add(i, rules);
      node.quorum = 1 + random.nextInt(2);
      names.add(node.self.name());
    }
    nodes().forEach(Node::start);
    Node first = nodes().get(0);
    for (Node node : nodes()) {
      search(node);
      if (!searches && node != first) {
        node.cluster().join(0, 0, first.self.name(), false);
        node.applyOutputs();
      }
    }
    world.run(BEGIN_MILLIS);
    world.crashes = random.nextBoolean() ? 100 : 1_000;
    world.lossPercent = random.nextInt(10);
    long end = world.now + FAULTS_MILLIS;
    campaign(end);
    while (world.now < end) {
      for (int i = random.nextInt(3); i >= 0; i--) { // Concurrent changes are the hard case.
        injectFault();
      }
      world.run(random.nextInt(3_000));
    }
    checkConvergence();
  }

  /** Starts elections continually, so that they overlap with membership changes. */
  private void campaign(long end) {
    if (world.now < end) {
      any().startElection();
      world.at(world.now + 1 + random.nextInt(200), () -> campaign(end));
    }
  }

  private List<Node> nodes() {
    return new ArrayList<>(world.nodes.values());
  }

  private Node any() {
    List<Node> all = nodes();
    return all.get(random.nextInt(all.size()));
  }

  private void search(Node node) {
    if (!world.nodes.containsValue(node)) {
      return;
    }
    if (node.runs()) {
      node.cluster().onDiscovered(world.now, names);
      node.applyOutputs();
    }
    world.at(world.now + 2_000 + random.nextInt(500), () -> search(node));
  }

  private void injectFault() {
    Node node = any();
    Node other = any();
    int what = 7 + random.nextInt(9);
    if (what == 7) {
      List<Node> all = nodes();
      Collections.shuffle(all, random);
      int size = 1 + random.nextInt(all.size() - 1);
      world.cut(all.subList(0, size), all.subList(size, all.size()));
      return;
    }
    if (what == 8) {
      world.heal();
      return;
    }
    if (!node.runs()) {
      node.start();
      return;
    }
    switch (what) {
      case 9 -> node.stop();
      case 10 -> loseDisk(node);
      case 11 -> node.cluster().leave(world.now, 1, random.nextBoolean());
      case 12 -> node.cluster().forceLeave(world.now, 1, other.self.name(), random.nextBoolean());
      case 13, 14 -> node.cluster().join(world.now, 1, other.self.name(), random.nextInt(4) == 0);
      default -> nodes().stream().filter(Node::runs).forEach(this::share);
    }
    if (node.runs()) {
      node.applyOutputs();
    }
  }

  /** Proposes a change to the shared configuration that conflicts with other nodes' proposals. */
  private void share(Node node) {
    String text = node + " " + world.now;
    node.cluster()
        .updateSettings(
            world.now, 1, new TreeMap<>(Map.of("m" + random.nextInt(3), Optional.of(text))));
    node.applyOutputs();
  }

  private void loseDisk(Node node) {
    Node again = node.replacement("n" + ++lastId);
    world.replace(node, again);
    again.start();
    search(again);
  }

  /** Ends the faults and checks that the members of each cluster converge on one roster. */
  private void checkConvergence() {
    world.crashes = 0;
    world.lossPercent = 0;
    world.heal();
    nodes().stream().filter(node -> !node.runs()).forEach(Node::start);
    world.run(CALM_MILLIS);
    for (Node node : nodes()) {
      for (ClusterMember member : node.roster().members()) {
        Optional.ofNullable(world.nodes.get(member.id()))
            .filter(other -> !isSame(other.roster(), node.roster()))
            .filter(other -> other.roster().cluster().equals(node.roster().cluster()))
            .ifPresent(other -> disagree(node, other));
      }
    }
  }

  /**
   * Ignores the epoch floor: two attempts at one change may have seen different votes, none of
   * which can have elected a leader.
   */
  private static boolean isSame(Roster one, Roster other) {
    return one.version() == other.version()
        && one.members().equals(other.members())
        && one.shared().equals(other.shared());
  }

  private void disagree(Node one, Node other) {
    throw world.broken(
        "members end with one list",
        one + ": " + one.roster() + ", " + other + ": " + other.roster());
  }
}
