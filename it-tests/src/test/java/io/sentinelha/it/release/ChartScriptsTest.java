package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Helm chart's scripts against stubs of the programs that they run. */
@SharesCores
final class ChartScriptsTest {

  private static final Path SCRIPTS =
      CheckedCommand.ROOT.resolve("deploy/helm/sentinel-ha/scripts");

  private static final String CLI =
      """
      case "$*" in
        *"sentinel master"*) printf 'name\\nm\\nconfig-epoch\\n%s\\nquorum\\n2\\n' "$EPOCH" ;;
        *get-master-addr*)
          if [ "$(grep -c "^$3 " hellos)" -ge 2 ]; then NAMED=${HEEDED:-pod1}; fi
          printf '%s\\n6379\\n' "$NAMED" ;;
        *switchover*) echo "$3" >>switchovers; [ "$(wc -l <switchovers)" -gt 4 ] ;;
        *"info replication") echo "connected_slaves:$LINKED" ;;
        *"sentinel replicas"*) cat replicas ;;
        *"sentinel failover"*) echo forced >&2 ;;
        *info) printf 'run_id:abc\\r\\nloading:0\\r\\nrole:slave\\r\\nmaster_link_status:up\\r\\n' ;;
        *myid) echo "id-$3" ;;
        *role) echo "$ROLE" ;;
        *publish*) echo "$3 $8" >>"$DATA_DIR/hellos" ;;
      esac
      """;

  @TempDir private Path directory;

  @BeforeEach
  void standIns() throws IOException {
    program("valkey-cli", CLI); // The scripts prefer these names to those of Redis.
    program("valkey-server", "echo started; cat");
    Files.writeString(directory.resolve("supervisors"), "a b c \n");
    Files.createFile(directory.resolve("hellos"));
    Files.createFile(directory.resolve("replicas"));
    Files.writeString(directory.resolve("redis.conf"), "appendonly yes\n");
    program("sleep", "[ $1 = 1 ] && kill $PPID; exit 1"); // Ends the script after one attempt.
  }

  @ParameterizedTest
  @CsvSource({"'', 0, pod0", "3 pod0, 4, pod1", "3 pod1, 0, pod1"})
  void aPodStartsInItsAssignedRoleAndRecordsTheMaster(String noted, int epoch, String named)
      throws IOException {
    Files.writeString(note(), noted.isEmpty() ? "" : noted + "\n");

    String said = run("start-redis.sh", epoch, named, "");

    assertThat(said).startsWith("started");
    assertThat(said.contains("replicaof pod1 6379")).isEqualTo(named.equals("pod1"));
    assertThat(note()).hasContent(epoch + " " + named);
  }

  @Test
  void aPodDoesNotBecomeMasterBecauseTheSupervisorsLostTheirState() throws IOException {
    Files.writeString(note(), "3 pod1\n");

    assertThat(run("start-redis.sh", 0, "pod0", ""))
        .contains("pod1 was the master in epoch 3", "remind.sh")
        .doesNotContain("started");
    assertThat(note()).hasContent("3 pod1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | slave        | 2000  | may have later writes
          true  | slave        | -1000 | started
          true  | s_down,slave | 0     | started
          false | slave        | -1000 | forced
          false | s_down,slave | 0     | has lost its data
          """)
  void aRestartedMasterResumesOnlyIfNoReplicaHasMore(
      boolean hasFiles, String flags, int linkDownMillis, String outcome) throws IOException {
    if (hasFiles) {
      Files.createDirectory(directory.resolve("appendonlydir"));
    }
    replica("pod1", flags, "master-link-down-time\n" + linkDownMillis);

    String said = run("start-redis.sh", 1, "pod0", "");

    assertThat(said).contains(outcome);
    assertThat(said.contains("started")).isEqualTo(outcome.equals("started"));
    assertThat(said.contains("forced")).isEqualTo(outcome.equals("forced"));
  }

  @Test
  void aPodKnowsItsNameFromAnEarlierChart() throws IOException {
    assertThat(run("start-redis.sh", 1, "pod0.cache-headless", ""))
        .startsWith("started")
        .doesNotContain("replicaof");
  }

  @Test
  void aSnapshotIsNotIgnoredWhenTheAppendOnlyFileIsTurnedOn() throws IOException {
    Files.writeString(directory.resolve("dump.rdb"), "REDIS0010");

    run("start-redis.sh", 0, "pod0", "");

    assertThat(directory.resolve("appendonly.aof")).hasContent("REDIS0010");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pod0 | slave              | abc | true
          pod0 | slave,disconnected | abc | false
          pod0 | s_down,slave       | abc | false
          pod0 | slave              | old | false
          pod1 | slave              | abc | false
          """)
  void aPodIsReadyOnceTheSupervisorsReachItsProcess(
      String host, String flags, String runId, boolean isReady) throws IOException {
    replica(host, flags, "runid\n" + runId);

    assertThat(run("ready.sh", 0, "pod2", "").strip())
        .isEqualTo(isReady ? "" : "Only 0 of 3 supervisors reach this server in its role.");
  }

  private void replica(String host, String flags, String more) throws IOException {
    Files.writeString(
        directory.resolve("replicas"),
        String.join(
            "\n", "name", host, "ip", host, "flags", flags, "slave-priority", "100", more, ""));
  }

  @Test
  void aPasswordThatEndsInALineBreakIsNamedAsTheCause() throws IOException {
    assertThat(run("start-redis.sh", 0, "pod0", " REDISCLI_AUTH='secret\n'"))
        .contains("The password contains a line break")
        .doesNotContain("secret", "started");
  }

  @Test
  void aMasterDoesNotStopBecauseAnOutdatedSupervisorNamesAnother() throws IOException {
    assertThat(run("hand-over.sh", 0, "pod1", "master LINKED=0"))
        .contains("Stopping without a switchover");
  }

  /** A supervisor accepts a hello only after it has resolved the host name. */
  @Test
  void eachSupervisorIsRemindedByAnotherUnlessTheirMasterRuns() throws IOException {
    Files.writeString(note(), "3 pod1\n");

    assertThat(run("remind.sh", 0, "pod0", "master")).contains("Restoring pod1 would discard");
    assertThat(directory.resolve("hellos")).isEmptyFile();

    program("sleep", "");
    assertThat(run("remind.sh", 0, "pod0", "slave")).contains("c reports pod1");
    assertThat(Files.readAllLines(directory.resolve("hellos")).stream().distinct())
        .containsExactly(
            "a c,26379,id-c,3,m,pod1,6379,3",
            "b a,26379,id-a,3,m,pod1,6379,3",
            "c b,26379,id-b,3,m,pod1,6379,3");
  }

  @Test
  void anIgnoredReminderIsReported() throws IOException {
    Files.writeString(note(), "3 pod1\n");
    program("sleep", "");

    assertThat(run("remind.sh", 0, "pod0", "slave HEEDED=pod0"))
        .contains("a still does not report pod1")
        .doesNotContain("reports pod1");
  }

  /** The stub accepts the fifth switchover request. */
  @ParameterizedTest
  @CsvSource({"1, 5", "0, 3"})
  void aMasterTriesToHandOverAsLongAsItHasAReplica(int linked, int orders) throws IOException {
    program("sleep", "");

    run("hand-over.sh", 0, "pod0", "master LINKED=" + linked);

    assertThat(Files.readAllLines(directory.resolve("switchovers"))).hasSize(orders);
  }

  @Test
  void aProxyGetsEverySupervisorAndThePasswordOnStandardInput() throws IOException {
    program("sentinel", "echo \"$@\"; cat");

    assertThat(run("start-proxy.sh", 0, "", " REDISCLI_AUTH='a\"b\\c $d'").lines())
        .startsWith(
            "proxy /dev/stdin",
            "sentinels a:26379 b:26379 c:26379",
            "sentinel-pass \"a\\\"b\\\\c $d\"",
            "masterauth \"a\\\"b\\\\c $d\"");
  }

  private Path note() {
    return directory.resolve("last-master");
  }

  private void program(String name, String text) throws IOException {
    Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + text + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private String run(String script, int epoch, String named, String role) throws IOException {
    String pod = "PATH=$PWD:$PATH DATA_DIR=$PWD CONFIG_DIR=$PWD MASTER_SET=m OWN_NAME=pod0";
    String world = " EPOCH=" + epoch + " NAMED=" + named + " ROLE=" + role;
    return CheckedCommand.run(
        directory, "sh", "-c", pod + world + " bash \"$0\" || true", "" + SCRIPTS.resolve(script));
  }
}
