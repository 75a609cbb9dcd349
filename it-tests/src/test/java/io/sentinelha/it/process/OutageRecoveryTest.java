package io.sentinelha.it.process;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator diagnoses and fixes outages with the command line alone. */
@SharesCores
final class OutageRecoveryTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(90);

  @TempDir private Path directory;
  private int port;

  @Test
  void everyCommandLeadsWithTheOutageAndItsRemedyWorks() throws Exception {
    try (ProcessGroup group = Product.group(5_000).start(directory)) {
      port = group.supervisors().get(0).port;
      expect("status", 0, "OK  every master is up", "3 of 3 supervisors", "up, lag ");
      expect("ckquorum mymaster", 0, "OK 3 usable");
      execute("set mymaster quorum 3", 0, "OK");
      expect("doctor", 6, "quorum differs", "above the majority", "write-safety guarded");
      execute("set --all mymaster quorum 3", 0, "" + group.supervisors().get(2).port);
      execute("set mymaster write-safety guarded", 0, "OK");
      expect("status", 6, "write-safety differs", "sentinel set --all mymaster write-safety VALUE");
      execute("set mymaster write-safety none", 0, "OK");

      group.supervisors().get(2).kill();
      expect("status", 5, "no failover would happen", "sentinel set --all mymaster quorum 2");
      ServerProcess former = group.killMaster();
      expect("status --json", 5, "\"code\" : \"outage\"");
      for (String command : List.of("status", "what-if", "explain", "history")) {
        assertThat(run(command).out().get(0))
            .contains(former.port + " is DOWN and cannot be failed over");
      }

      execute("reset my*", 1, "is down", "--force");

      try (ServerProcess events =
          ServerProcess.start(
              List.of(Product.launcher(), "events", "--follow", "-p", "" + port),
              directory,
              "events",
              0)) {
        await().atMost(MAX_WAIT).until(() -> events.output().contains("waiting for events"));
        execute("set --all mymaster quorum 2", 1, "not every supervisor applied the change");
        await().atMost(MAX_WAIT).until(() -> events.output().contains("+switch-master"));
      }
      expect(
          "explain --details",
          0,
          "was failed over",
          "applies a changed setting",
          "the master's data");
      expect("what-if", 0, "would be failed over"); // The remaining replica is ready.
      execute("failover mymaster --yes", 0, " now.");
      execute("reset nosuch", 3, "no such master");
      execute("reset mymaster", 0, ": 1");
      expect(
          "status",
          6,
          "as seen by 127.0.0.1:" + group.supervisors().get(1).port + " only",
          "2 of 2 supervisors");
    }
  }

  @Test
  void aChangedPasswordIsNamedAndReplacesOnlyAMasterWithoutReplicas() throws Exception {
    try (ProcessGroup group = Product.group(5_000).start(directory);
        RespClient master = group.connect(group.primary())) {
      port = group.supervisors().get(0).port;
      master.call("CONFIG", "SET", "requirepass", "changed");
      master.call("CLIENT", "KILL", "TYPE", "normal");

      expect("status", 5, "refuses the supervisors' login", "auth-pass");
      expect("doctor", 5, "is refused by 127.0.0.1:" + group.primary().port, "auth-pass");

      master.call("CLIENT", "KILL", "TYPE", "replica"); // They cannot log in again either.
      group.awaitFailover(group.primary());

      expect("explain", 0, "was failed over", "NOAUTH");
    }
  }

  @Test
  void aManualFailoverThatCannotDemoteTheOldMasterReportsAProblem() throws Exception {
    try (ProcessGroup group = Product.group(5_000).start(directory);
        RespClient master = group.connect(group.primary())) {
      port = group.supervisors().get(0).port;
      master.call("CONFIG", "SET", "requirepass", "changed");
      master.call("CLIENT", "KILL", "TYPE", "normal");
      // The supervisors reconnect at different times, and the plan has the view of only one.
      await()
          .atMost(MAX_WAIT)
          .untilAsserted(() ->
              assertThat(run("status").toString())
                  .contains("refuses the supervisors' login")
                  .doesNotContain("as seen by"));
      expect("status", 5, "refuses the supervisors' login");

      Cli.Outcome order = run("failover mymaster --yes");

      assertThat(order.toString()).contains("cannot be made a replica", "has not confirmed");
      assertThat(order.status()).isEqualTo(6);
      expect("status", 6, "if it is a former master, it still accepts writes");
    }
  }

  @Test
  void doctorWarnsOfALosslessGroupThatMayBeUnableToFailOver() throws Exception {
    try (ProcessGroup group = Product.group(5_000).start(directory);
        RespClient replica = group.connect(group.servers().get(1))) {
      port = group.supervisors().get(0).port;
      replica.call("CONFIG", "SET", "replica-priority", "0");

      execute("set --all mymaster write-safety lossless", 0, "" + port);

      until("doctor warns", () -> run("doctor").toString().contains("priority 0 confirms"));
    }
  }

  @Test
  void aRefusedPromotionIsAnOutageAlsoAmongOtherMasters() throws Exception {
    try (ProcessGroup group = Product.group(5_000).start(directory);
        RespClient supervisor = group.connect(group.supervisors().get(0))) {
      port = supervisor.port;
      for (ServerProcess server : group.servers()) {
        try (RespClient client = group.connect(server)) {
          client.call("ACL", "SETUSER", "default", "-slaveof", "-replicaof");
        }
      }
      supervisor.send("SENTINEL", "MONITOR", "other", "127.0.0.1", "" + Ports.free(1).get(0), "2");
      group.killMaster();

      expect("what-if --master mymaster", 5, "cannot be failed over");
      expect("explain", 0, "mymaster: master", "cannot be failed over");
      expect("status", 5, "NOPERM");
    }
  }

  private Cli.Outcome run(String line) throws IOException {
    return Cli.at(port, line);
  }

  /** Waits until a command that changes nothing shows this. */
  private void expect(String line, int status, String... parts) {
    await(line).atMost(MAX_WAIT).untilAsserted(() -> execute(line, status, parts));
  }

  private void execute(String line, int status, String... parts) throws IOException {
    Cli.Outcome outcome = run(line);
    assertThat(outcome.toString()).contains(parts).doesNotContain("\033");
    assertThat(outcome.status()).as(outcome.toString()).isEqualTo(status);
  }
}
