package io.sentinelha.it.guard;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A ping during a switchover would cost the replicas a full sync, and the clients their writes. */
final class ReplicationPingsTest {

  private static final String PERIOD = "repl-ping-replica-period";

  /** Also the length of the pause. The leader waits half as long for the target: four pings. */
  private static final int DOWN_AFTER_MILLIS = 8_000;

  private ProcessGroup group;
  private ServerProcess master;
  private ServerProcess target;
  private RespClient operator;
  private RespClient writer;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    group =
        Product.group(DOWN_AFTER_MILLIS)
            .servers(DataServers.REDIS.commands("--" + PERIOD, "1"))
            .lines("sentinel write-safety " + ProcessGroup.NAME + " guarded")
            .start(directory);
    master = group.primary();
    target = group.servers().get(1);
    operator = group.connect(group.supervisors().get(0));
    writer = group.connect(master);
    until("the master is guarded", () -> setting("min-replicas-to-write").equals("1"));
  }

  @AfterEach
  void stop() throws IOException {
    group.close();
    operator.close();
    writer.close();
  }

  @Test
  void thePausedMasterSendsNoPingAndKeepsItsSetting() throws IOException, InterruptedException {
    holdInThePause();

    // One ping may come just before the leader has turned them off.
    assertThat(offsetsUntilThePauseEnds()).hasSizeBetween(1, 2);
    assertThat(RespClient.text(operator.receive(WAIT_MILLIS))).startsWith("ABORTED");
    assertThat(setting(PERIOD)).isEqualTo("1");
  }

  @Test
  void pingsGoOnIfTheReplicasWouldTimeOutWithoutThem() throws IOException, InterruptedException {
    Query.ok(master.port, "CONFIG", "SET", "repl-timeout", "" + DOWN_AFTER_MILLIS / 1_000);
    holdInThePause();

    assertThat(offsetsUntilThePauseEnds()).hasSizeGreaterThan(2);
  }

  @Test
  void theFormerMasterSavesTheOperatorsPeriod() throws IOException {
    requestSwitchover();

    assertThat(RespClient.text(operator.receive(WAIT_MILLIS))).isEqualTo("OK");
    until("the former master is a replica", () -> !setting("replicaof").isEmpty());
    assertThat(savedSettings()).contains("replicaof ", PERIOD + " 1\n");
  }

  @Test
  void anotherSupervisorRestoresThePeriodThatADeadLeaderLeft()
      throws IOException, InterruptedException {
    holdInThePause();
    until("the pings are off", () -> !setting(PERIOD).equals("1"));
    Query.ok(master.port, "CONFIG", "REWRITE");
    group.supervisors().get(0).kill();

    until("the period is restored", () -> savedSettings().contains(PERIOD + " 1\n"));
    assertThat(setting(PERIOD)).isEqualTo("1");
  }

  /** The target cannot catch up. */
  private void holdInThePause() throws IOException, InterruptedException {
    target.pause();
    Query.ok(master.port, "SET", "missed", "value");
    requestSwitchover();
    until(
        "a write waits",
        () -> {
          writer.send("SET", "key", "value");
          return isPaused(Query.info(master.port));
        });
  }

  private Set<String> offsetsUntilThePauseEnds() {
    Set<String> offsets = new HashSet<>();
    until(
        "the leader gives up",
        () -> {
          Map<String, String> info = Query.info(master.port);
          if (isPaused(info)) {
            offsets.add(info.get("master_repl_offset"));
          }
          return !isPaused(info);
        });
    return offsets;
  }

  private void requestSwitchover() throws IOException {
    operator.send(
        "SENTINEL", "SWITCHOVER", ProcessGroup.NAME, "TO", target.host(), "" + target.port);
  }

  private static boolean isPaused(Map<String, String> info) {
    return !"0".equals(info.get("blocked_clients"));
  }

  private String setting(String name) throws IOException {
    try (RespClient client = group.connect(master)) {
      return RespClient.toMap(client.call("CONFIG", "GET", name)).getOrDefault(name, "");
    }
  }

  private String savedSettings() throws IOException {
    return Files.readString(Path.of(Query.info(master.port).getOrDefault("config_file", "")));
  }
}
