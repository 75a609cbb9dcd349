package io.sentinelha.core.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.quorum.roster.ClusterPolicy;
import io.sentinelha.quorum.roster.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A fixture for scripted membership tests: a simulation without random faults, and operator
 * commands.
 */
final class ClusterFixture {

  static final ClusterPolicy MANUAL = new ClusterPolicy(false, 1, 1_000, 2_000, 0, 3);

  final MembershipSimulation world;

  ClusterFixture() {
    this(1);
  }

  ClusterFixture(long seed) {
    world = new MembershipSimulation(seed);
  }

  /** Starts standalone nodes, each with its own master. */
  List<Node> start(int count, ClusterPolicy rules) {
    List<Node> nodes = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      Node node = world.add(i, rules);
      node.shared.put("m" + i, "10.0.1." + i + " 6379 2");
      nodes.add(node);
    }
    nodes.forEach(Node::start);
    return nodes;
  }

  /** Starts nodes and joins them into one cluster, one at a time. */
  List<Node> joined(int count, ClusterPolicy rules) {
    List<Node> nodes = start(count, rules);
    for (int i = 1; i < count; i++) {
      assertThat(join(nodes.get(i), nodes.get(0), false)).isEqualTo("OK");
    }
    world.run(3_000);
    return nodes;
  }

  String join(Node who, Node where, boolean force) {
    who.cluster().join(world.now, 1, where.self.name(), force);
    return outcome(who);
  }

  /** Proposes a shared configuration entry, as a command that changes a master does. */
  String share(Node by, String key, String text) {
    by.cluster().updateSettings(world.now, 1, new TreeMap<>(Map.of(key, Optional.of(text))));
    return outcome(by);
  }

  /** Has random candidates start elections for the given time. */
  void elect(List<Node> candidates, long millis) {
    long end = world.now + millis;
    while (world.now < end) {
      candidates.get(world.random.nextInt(candidates.size())).startElection();
      world.run(1 + world.random.nextInt(200));
    }
  }

  String leave(Node who) {
    who.cluster().leave(world.now, 1, false);
    return outcome(who);
  }

  String forceLeave(Node by, Node who) {
    by.cluster().forceLeave(world.now, 1, who.self.name(), false);
    return outcome(by);
  }

  /** Runs for 6 s and returns the reply to the node's last command. */
  String outcome(Node who) {
    who.answers.clear();
    who.applyOutputs();
    world.run(6_000);
    return who.answers.getOrDefault(1L, "nothing");
  }

  /** Makes the node's discovery return these names periodically. */
  void search(Node node, List<NodeName> names) {
    if (node.runs()) {
      node.cluster().onDiscovered(world.now, names);
      node.applyOutputs();
    }
    world.at(world.now + 500 + world.random.nextInt(100), () -> search(node, names));
  }

  static List<String> members(Node node) {
    return node.roster().members().stream().map(m -> m.name().name()).toList();
  }
}
