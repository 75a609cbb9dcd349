package io.sentinelha.it.cluster;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Query;
import io.sentinelha.it.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Membership, replicated settings and failover in a cluster of supervisor processes. */
final class ClusterTest {

  @Test
  void oneMonitorCommandConfiguresAClusterThatFailsOver(@TempDir Path directory)
      throws IOException, InterruptedException {
    try (StaticSeedCluster seeds = new StaticSeedCluster(directory, 3)) {
      seeds.awaitFormed();
      seeds.monitorMaster();
      awaitDiscovery(seeds);
      seeds.master.kill();
      seeds.awaitReplicaPromoted();

      memberThatLostItsDiskRejoins(seeds);
      memberCannotRestartUnderAnotherName(seeds);
    }
  }

  /** With the default setting, a member would have to be down for a day. */
  @Test
  void autocleanEnabledByACommandTakesEffectAtOnce(@TempDir Path directory)
      throws IOException, InterruptedException {
    try (StaticSeedCluster seeds = new StaticSeedCluster(directory, 3)) {
      seeds.awaitFormed();
      seeds.supervisors.get(2).kill();
      for (ServerProcess supervisor : seeds.supervisors.subList(0, 2)) {
        assertThat(set(supervisor, "cluster.name", "other"))
            .contains("change the file and restart");
        assertThat(set(supervisor, "cluster.autoclean", "soon"))
            .contains("must be on, off or a time");
        assertThat(set(supervisor, "cluster.autoclean-min-members", "2")).isEqualTo("OK");
        assertThat(set(supervisor, "cluster.autoclean", "1s")).isEqualTo("OK");
        assertThat(Query.fields(supervisor.port, "SENTINEL", "CONFIG", "GET", "cluster.autoclean"))
            .containsEntry("cluster.autoclean", "1s");
      }
      for (ServerProcess supervisor : seeds.supervisors.subList(0, 2)) {
        until(
            "the dead member is removed",
            () -> "2".equals(StaticSeedCluster.status(supervisor).get("members")));
      }
    }
  }

  @Test
  void pausedMembersStillVoteForASwitchover(@TempDir Path directory) throws IOException {
    try (StaticSeedCluster seeds = new StaticSeedCluster(directory, 3)) {
      seeds.awaitFormed();
      seeds.monitorMaster();
      awaitDiscovery(seeds);
      int first = seeds.supervisors.get(0).port;
      assertThat(Query.text(first, "SENTINEL", "SET", "m", "quorum", "1", "colour", "blue"))
          .contains("colour");
      assertThat(Query.fields(first, "SENTINEL", "MASTER", "m"))
          .as("a refused SET changes nothing")
          .containsEntry("quorum", "2");
      until(
          "all supervisors are paused",
          () -> Query.text(first, "SENTINEL", "PAUSE", "m").equals("Paused at 3 of 3 supervisors"));
      Query.ok(seeds.supervisors.get(1).port, "SENTINEL", "SWITCHOVER", "m");
      seeds.awaitReplicaPromoted();
    }
  }

  private static String set(ServerProcess supervisor, String name, String value)
      throws IOException {
    return Query.text(supervisor.port, "SENTINEL", "CONFIG", "SET", name, value);
  }

  private static void awaitDiscovery(StaticSeedCluster seeds) {
    for (ServerProcess supervisor : seeds.supervisors) {
      until("the replica and the peers are known", () -> isReady(supervisor));
    }
  }

  private static boolean isReady(ServerProcess supervisor) throws IOException {
    Map<String, String> m = Query.fields(supervisor.port, "SENTINEL", "MASTER", "m");
    boolean isLinked =
        Query.entries(supervisor.port, "SENTINEL", "REPLICAS", "m").stream()
            .anyMatch(replica -> "ok".equals(replica.get("master-link-status")));
    return isLinked
        && "1".equals(m.get("num-slaves"))
        && "2".equals(m.get("num-other-sentinels"))
        && "1000".equals(m.get("down-after-milliseconds"));
  }

  /** A supervisor that lost its files rejoins automatically and monitors the cluster's masters. */
  private static void memberThatLostItsDiskRejoins(StaticSeedCluster seeds)
      throws IOException, InterruptedException {
    ServerProcess lost = seeds.supervisors.get(2);
    String before = StaticSeedCluster.status(lost).get("id");
    lost.kill();
    Path conf = Standalone.conf(seeds.home(2));
    Files.delete(conf);
    Files.delete(Path.of(conf + ".cluster.json"));
    ServerProcess again = seeds.start(2, lost.port);
    seeds.supervisors.set(2, again);

    until("it knows the master", () -> StaticSeedCluster.masterPort(again) == seeds.replica.port);
    assertThat(StaticSeedCluster.status(again)).containsEntry("members", "3");
    assertThat(StaticSeedCluster.status(again).get("id")).isNotEqualTo(before);
  }

  /** A member refuses to start under a different node name. */
  private static void memberCannotRestartUnderAnotherName(StaticSeedCluster seeds)
      throws IOException, InterruptedException {
    ServerProcess renamed = seeds.supervisors.get(0);
    renamed.kill();
    Path conf = Standalone.conf(seeds.home(0));
    String text = Files.readString(conf);
    Files.writeString(conf, text.replace("node.name sup1@", "node.name other@"));
    renamed.restart();

    assertThat(renamed.waitForEnd(60)).isEqualTo(1);
    assertThat(renamed.output()).contains("the cluster knows this supervisor as sup1@127.0.0.1");
  }
}
