package io.sentinelha.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Supervisors log in to the data servers as an ACL user with minimal permissions. */
final class LimitedUserTest {

  private static final int WAIT_MILLIS = 60_000;
  private static final GroupSettings.Secrets SECRETS =
      new GroupSettings.Secrets("for-supervisors", "for-servers");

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
    try (ProcessGroup group = ProcessGroup.start(setup(PERMITTED), directory)) {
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
    try (ProcessGroup group = ProcessGroup.start(setup(some), directory)) {
      ServerProcess supervisor = group.supervisors().get(0);

      Await.until(
          "both missing permissions are logged",
          WAIT_MILLIS,
          () ->
              supervisor.output().contains("to=\"SLAVEOF\"")
                  && supervisor.output().contains("to=\"EXEC\""));
      group.awaitHealthy(WAIT_MILLIS); // Monitoring still works.
      Cli.Outcome forecast =
          Cli.run(directory, "what-if", "--pass", "for-supervisors", "-p", "" + supervisor.port);
      assertThat(forecast.toString()).contains("would refuse its promotion");
      assertThat(forecast.status()).isEqualTo(5);
    }
  }

  @Test
  void doctorNamesWhatASwitchoverNeedsBeyondThemAndItsRemedyWorks(@TempDir Path directory)
      throws Exception {
    try (ProcessGroup group = ProcessGroup.start(setup(PERMITTED), directory)) {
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

  private static ProcessGroup.Setup setup(List<String> permitted) {
    List<String> server = new ArrayList<>(List.of("redis-server", "{conf}"));
    server.addAll(List.of("--user", "watcher", "on", ">for-watcher"));
    server.addAll(permitted);
    List<String> login =
        List.of(
            "sentinel auth-user " + ProcessGroup.NAME + " watcher",
            "sentinel auth-pass " + ProcessGroup.NAME + " for-watcher");
    ProcessGroup.Setup plain = Product.group(1_000, login, Optional.of(SECRETS));
    return new ProcessGroup.Setup(
        plain.supervisors(),
        ProcessGroup.alike(server),
        plain.downAfterMillis(),
        plain.failoverTimeoutMillis(),
        plain.moreLines(),
        plain.secrets());
  }

  private static List<?> refusals(ProcessGroup group, int port) throws IOException {
    try (RespClient server = group.serverAt(port)) {
      return RespClient.elements(server.call("ACL", "LOG"));
    }
  }
}
