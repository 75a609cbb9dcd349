package io.sentinelha.core.sim.cluster;

import static io.sentinelha.core.sim.cluster.ClusterFixture.MANUAL;
import static io.sentinelha.core.sim.cluster.ClusterFixture.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.quorum.roster.ClusterPolicy;
import io.sentinelha.quorum.roster.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that membership commands are atomic: a supervisor is killed at each crash point of a
 * command and restarted, and the command has then taken effect either fully or not at all.
 */
final class CrashTest {

  private static final ClusterPolicy SEARCHING = new ClusterPolicy(true, 1, 1_000, 2_000, 0, 3);

  /** Each node's member list and monitored masters. */
  private static String picture(List<Node> nodes) {
    return nodes.stream()
        .map(node -> new TreeSet<>(members(node)) + " " + new TreeSet<>(node.shared.keySet()))
        .collect(Collectors.joining(", "));
  }

  private static void killEverywhere(
      int downMillis, Function<ClusterFixture, List<Node>> begin, Consumer<List<Node>> command) {
    ClusterFixture whole = new ClusterFixture();
    List<Node> n = begin.apply(whole);
    String before = picture(n);
    int first = whole.world.crashPoints + 1;
    command.accept(n);
    whole.world.run(1_000);
    int last = whole.world.crashPoints;
    whole.world.run(25_000);
    String after = picture(n);
    assertThat(after).isNotEqualTo(before);
    Set<String> ends = new TreeSet<>();
    for (int moment = first; moment <= last; moment++) {
      ClusterFixture scene = new ClusterFixture();
      List<Node> nodes = begin.apply(scene);
      scene.world.fatalCrashPoint = moment;
      scene.world.downMillis = downMillis;
      command.accept(nodes);
      scene.world.run(25_000);
      String end = picture(nodes);
      assertThat(end)
          .as("killed at moment %s of %s", moment - first, last - first)
          .isIn(before, after);
      ends.add(end);
    }
    assertThat(ends).containsExactlyInAnyOrder(before, after);
  }

  private static List<Node> found(ClusterFixture scene) {
    List<Node> n = scene.start(3, SEARCHING);
    List<NodeName> names = n.stream().map(node -> node.self.name()).toList();
    n.forEach(node -> scene.search(node, names));
    scene.world.run(15_000);
    assertThat(n.get(0).roster().members()).hasSize(3);
    return n;
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 6_000})
  void joinIsAtomic(int downMillis) {
    killEverywhere(
        downMillis,
        scene -> scene.start(2, MANUAL),
        n -> {
          n.get(1).cluster().join(0, 1, n.get(0).self.name(), false);
          n.get(1).applyOutputs();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 6_000})
  void joinFromAnotherClusterIsAtomic(int downMillis) {
    killEverywhere(
        downMillis,
        scene -> {
          List<Node> n = new ArrayList<>(scene.joined(3, MANUAL));
          Node other = scene.world.add(4, MANUAL);
          other.shared.put("m4", "10.0.1.4 6379 2");
          other.start();
          n.add(other);
          n.forEach(node -> scene.search(node, List.of()));
          return n;
        },
        n -> {
          n.get(2).cluster().join(0, 1, n.get(3).self.name(), false);
          n.get(2).applyOutputs();
        });
  }

  @ParameterizedTest
  @CsvSource({"true, 100", "true, 6000", "false, 100", "false, 6000"})
  void leaveIsAtomic(boolean searches, int downMillis) {
    killEverywhere(
        downMillis,
        scene -> searches ? found(scene) : scene.joined(3, MANUAL),
        n -> {
          n.get(2).cluster().leave(0, 1, false);
          n.get(2).applyOutputs();
        });
  }

  @ParameterizedTest
  @CsvSource({"true, 100", "true, 6000", "false, 100", "false, 6000"})
  void removalIsAtomic(boolean searches, int downMillis) {
    killEverywhere(
        downMillis,
        scene -> searches ? found(scene) : scene.joined(3, MANUAL),
        n -> {
          n.get(0).cluster().forceLeave(0, 1, n.get(2).self.name(), false);
          n.get(0).applyOutputs();
        });
  }
}
