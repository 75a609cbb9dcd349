package io.sentinelha.it.failover;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.untilLogged;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.GroupBuilder;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Supervisors log in to the data servers as an ACL user with minimal permissions. */
@SharesCores
final class LimitedUserTest {

  /** Exactly the permissions that the Redis Sentinel documentation lists. */
  private static final List<String> PERMITTED =
      List.of(
          "allchannels",
          "+multi",
          "+slaveof",
          "+ping",
          "+exec",
          "+subscribe",
          "+config|rewrite",
          "+role",
          "+publish",
          "+info",
          "+client|setname",
          "+client|kill",
          "+script|kill");

  @Test
  void permissionsOfTheManualSufficeForAFailover(@TempDir Path directory)
      throws IOException, InterruptedException {
    try (ProcessGroup group = start(PERMITTED, directory)) {
      ServerProcess failing = group.primary();

      failing.kill();

      int master = group.awaitSwitch(WAIT_MILLIS);
      failing.restart();
      group.awaitHealthy(WAIT_MILLIS);
      assertThat(refusals(group, master)).isEmpty();
    }
  }

  @Test
  void missingPermissionsAreLoggedBeforeAFailover(@TempDir Path directory)
      throws IOException, InterruptedException {
    List<String> some = new ArrayList<>(PERMITTED);
    some.removeAll(List.of("+slaveof", "+exec"));
    try (ProcessGroup group = start(some, directory)) {
      ServerProcess supervisor = group.supervisors().get(0);

      untilLogged(supervisor, "to=\"SLAVEOF\"");
      untilLogged(supervisor, "to=\"EXEC\"");
      group.awaitHealthy(WAIT_MILLIS); // Monitoring still works.
      Cli.Outcome forecast = Cli.at(supervisor.port, "what-if --pass for-supervisors");
      assertThat(forecast.toString()).contains("would refuse its promotion");
      assertThat(forecast.status()).isEqualTo(5);
    }
  }

  @Test
  void doctorNamesWhatASwitchoverNeedsBeyondThemAndItsRemedyWorks(@TempDir Path directory)
      throws Exception {
    try (ProcessGroup group = start(PERMITTED, directory)) {
      ServerProcess master = group.primary();
      String login = " --pass for-supervisors -p " + group.supervisors().get(0).port;
      String[] switchover = ("switchover " + ProcessGroup.NAME + login).split(" ");

      assertThat(Cli.run(directory, ("doctor" + login).split(" ")).toString())
          .contains(master.port + " denies the supervisors CLIENT PAUSE");
      Cli.Outcome refused = Cli.run(directory, switchover);
      assertThat(refused.toString())
          .contains("switchover refused", "SETUSER watcher '+client|pause' '+client|unpause'");

      try (RespClient server = group.connect(master)) {
        server.call("ACL", "SETUSER", "watcher", "+client|pause", "+client|unpause");
      }
      Cli.Outcome done = Cli.run(directory, switchover);
      assertThat(done.status()).as(done.toString()).isZero();
    }
  }

  private static ProcessGroup start(List<String> permitted, Path directory) throws IOException {
    List<String> server = new ArrayList<>(List.of("redis-server", "{conf}"));
    server.addAll(List.of("--user", "watcher", "on", ">for-watcher"));
    server.addAll(permitted);
    return Product.patientGroup()
        .servers(ProcessGroup.alike(server))
        .secrets(GroupBuilder.SECRETS)
        .lines("sentinel auth-user mymaster watcher", "sentinel auth-pass mymaster for-watcher")
        .start(directory);
  }

  private static List<?> refusals(ProcessGroup group, int port) throws IOException {
    try (RespClient server = group.serverAt(port)) {
      return RespClient.elements(server.call("ACL", "LOG"));
    }
  }
}
