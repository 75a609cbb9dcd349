package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.CheckedCommand;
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
        *myid) echo "id-$3" ;;
        *role) echo "$ROLE" ;;
        *publish*) echo "$3 $8" >>"$DATA_DIR/hellos" ;;
      esac
      """;

  @TempDir private Path directory;

  @BeforeEach
  void standIns() throws IOException {
    program("redis-cli", CLI);
    program("redis-server", "echo started; cat");
    Files.writeString(directory.resolve("supervisors"), "a b c \n");
    Files.createFile(directory.resolve("hellos"));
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
