package io.sentinelha.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Membership, replicated settings and failover in a cluster of supervisor processes. */
final class ClusterTest {

  @Test
  void oneMonitorCommandConfiguresAClusterThatFailsOver(@TempDir Path folder)
      throws IOException, InterruptedException {
    try (Seeds seeds = new Seeds(folder, 3)) {
      seeds.awaitTogether();
      seeds.watch();
      for (ServerProcess supervisor : seeds.supervisors) {
        Await.until(
            "the replica and the others are known",
            Seeds.PATIENCE_MILLIS,
            () -> isReady(supervisor));
      }
      seeds.master.kill();
      seeds.awaitReplicaPromoted();

      memberThatLostItsDiskRejoins(seeds, folder);
      memberCannotRestartUnderAnotherName(seeds, folder);
    }
  }

  /** With the default setting, a member would have to be down for a day. */
  @Test
  void autocleanEnabledByACommandTakesEffectAtOnce(@TempDir Path folder)
      throws IOException, InterruptedException {
    try (Seeds seeds = new Seeds(folder, 3)) {
      seeds.awaitTogether();
      seeds.supervisors.get(2).kill();
      for (ServerProcess supervisor : seeds.supervisors.subList(0, 2)) {
        assertThat(set(supervisor, "cluster.name", "other"))
            .contains("change the file and restart");
        assertThat(set(supervisor, "cluster.autoclean", "soon"))
            .contains("must be on, off or a time");
        assertThat(set(supervisor, "cluster.autoclean-min-members", "2")).isEqualTo("OK");
        assertThat(set(supervisor, "cluster.autoclean", "1s")).isEqualTo("OK");
        assertThat(
                RespClient.toMap(
                    Seeds.ask(supervisor, "SENTINEL", "CONFIG", "GET", "cluster.autoclean")))
            .containsEntry("cluster.autoclean", "1s");
      }
      for (ServerProcess supervisor : seeds.supervisors.subList(0, 2)) {
        Await.until(
            "the dead member is removed",
            Seeds.PATIENCE_MILLIS,
            () -> "2".equals(Seeds.status(supervisor).get("members")));
      }
    }
  }

  @Test
  void pausedMembersStillVoteForASwitchover(@TempDir Path folder) throws IOException {
    try (Seeds seeds = new Seeds(folder, 3)) {
      seeds.awaitTogether();
      seeds.watch();
      for (ServerProcess supervisor : seeds.supervisors) {
        Await.until(
            "the replica and the peers are known",
            Seeds.PATIENCE_MILLIS,
            () -> isReady(supervisor));
      }
      ServerProcess first = seeds.supervisors.get(0);
      assertThat(Seeds.answer(first, "SENTINEL", "SET", "m", "quorum", "1", "colour", "blue"))
          .contains("colour");
      assertThat(RespClient.toMap(Seeds.ask(first, "SENTINEL", "MASTER", "m")))
          .as("a refused SET changes nothing")
          .containsEntry("quorum", "2");
      Await.until(
          "all supervisors are paused",
          Seeds.PATIENCE_MILLIS,
          () ->
              Seeds.answer(seeds.supervisors.get(0), "SENTINEL", "PAUSE", "m")
                  .equals("Paused at 3 of 3 supervisors"));
      assertThat(Seeds.answer(seeds.supervisors.get(1), "SENTINEL", "SWITCHOVER", "m"))
          .isEqualTo("OK");
      seeds.awaitReplicaPromoted();
    }
  }

  private static String set(ServerProcess supervisor, String name, String value)
      throws IOException {
    return Seeds.answer(supervisor, "SENTINEL", "CONFIG", "SET", name, value);
  }

  private static boolean isReady(ServerProcess supervisor) throws IOException {
    Map<String, String> m = RespClient.toMap(Seeds.ask(supervisor, "SENTINEL", "MASTER", "m"));
    boolean isLinked =
        RespClient.elements(Seeds.ask(supervisor, "SENTINEL", "REPLICAS", "m")).stream()
            .anyMatch(replica -> "ok".equals(RespClient.toMap(replica).get("master-link-status")));
    return isLinked
        && "1".equals(m.get("num-slaves"))
        && "2".equals(m.get("num-other-sentinels"))
        && "1000".equals(m.get("down-after-milliseconds"));
  }

  /** A supervisor that lost its files rejoins automatically and monitors the cluster's masters. */
  private static void memberThatLostItsDiskRejoins(Seeds seeds, Path folder)
      throws IOException, InterruptedException {
    ServerProcess lost = seeds.supervisors.get(2);
    String before = Seeds.status(lost).get("id");
    lost.kill();
    Path own = folder.resolve("s2");
    Files.delete(own.resolve("sentinel.conf"));
    Files.delete(own.resolve("sentinel.conf.cluster.json"));
    ServerProcess again = seeds.start(2, lost.port, seeds.name(2));
    seeds.supervisors.set(2, again);

    Await.until(
        "it knows the master",
        Seeds.PATIENCE_MILLIS,
        () -> Seeds.masterPort(again) == seeds.replica.port);
    assertThat(Seeds.status(again)).containsEntry("members", "3");
    assertThat(Seeds.status(again).get("id")).isNotEqualTo(before);
  }

  /** A member refuses to start under a different node name. */
  private static void memberCannotRestartUnderAnotherName(Seeds seeds, Path folder)
      throws IOException, InterruptedException {
    ServerProcess renamed = seeds.supervisors.get(0);
    renamed.kill();
    Path conf = folder.resolve("s0").resolve("sentinel.conf");
    String text = Files.readString(conf);
    Files.writeString(conf, text.replace("node.name sup1@", "node.name other@"));
    renamed.restart();

    assertThat(renamed.waitForEnd(60)).isEqualTo(1);
    assertThat(renamed.output()).contains("the cluster knows this supervisor as sup1@127.0.0.1");
  }
}
