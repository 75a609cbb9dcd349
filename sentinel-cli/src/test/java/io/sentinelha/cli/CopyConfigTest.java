package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests what copy-config and the other commands leave alone, after a change of master. */
@NeedsRedis
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CopyConfigTest {

  private SupervisedGroup group;
  private Daemon master;
  private Daemon former;
  private Daemon other;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    group = SupervisedGroup.start(folder, Optional.of(ServerBinary.REDIS));
    former = group.servers.get(0);
    master = group.servers.get(1);
    other = group.servers.get(2);
    succeeds("switchover", "--to", master.address(), "--yes");
  }

  @BeforeEach
  void settle() {
    group.awaitReplication();
    group.awaitDiscovery();
  }

  @AfterEach
  void endDifferences() throws IOException {
    group.onAll(
        "ACL DELUSER job",
        "CONFIG SET timeout 0 replica-priority 100 appendfsync everysec min-replicas-to-write 0");
  }

  @AfterAll
  void stop() {
    group.close();
  }

  @Test
  void theRemedyChangesOnlyTheSettingsOfTheReplicaThatItNames() throws IOException {
    master.run("CONFIG SET timeout 300", "ACL SETUSER job on nopass");
    other.run(
        "CONFIG SET replica-priority 0 timeout 600"); // Two that agree would outweigh the master.
    until(() ->
        group
            .cli("status")
            .out()
            .contains("copy-config m --only settings --to " + former.address()));

    succeeds("copy-config", "--only", "settings", "--to", former.address(), "--yes");

    assertThat(former.run("CONFIG GET timeout")).isEqualTo("timeout 300");
    assertThat(former.run("ACL USERS")).doesNotContain("job");
    assertThat(other.run("CONFIG GET timeout")).isEqualTo("timeout 600");
    assertThat(other.run("ACL USERS")).doesNotContain("job");
  }

  @Test
  void aReplicaOfPriority0GetsTheUsersAndKeepsItsSettingsUnlessItIsNamed() throws IOException {
    other.run("CONFIG SET replica-priority 0 timeout 300");
    master.run("ACL SETUSER job on nopass");

    assertThat(succeeds("copy-config").err()).contains(other.address() + ": keeps timeout");
    assertThat(other.file).content().contains("user job ");

    master.run("ACL DELUSER job");
    refused("deletes the user 'job'", "copy-config");
    succeeds("copy-config", "--yes");
    assertThat(other.run("ACL USERS")).doesNotContain("job");
    assertThat(other.file).content().doesNotContain("user job ");
    assertThat(other.run("CONFIG GET timeout")).isEqualTo("timeout 300");

    succeeds("copy-config", "--to", other.address(), "--yes");
    assertThat(other.run("CONFIG GET timeout")).isEqualTo("timeout 0");
  }

  @Test
  void theSourceSavesWhatItGaveTheOthers() throws IOException {
    master.run("ACL SETUSER job on nopass");

    succeeds("copy-config");

    for (Daemon server : group.servers) {
      assertThat(server.file).content().contains("user job ");
    }
  }

  @Test
  void aUserThatNoServerCouldLoadIsNeitherCreatedNorCopied() throws IOException {
    refused("could not start again", "set-user", "o'brien", "on", ">x");
    refused("could not start again", "set-user", "job", "on", ">x", "~user's:*");
    refused("could not start again", "set-user", "job", "on", ">x", "(~bar))");

    master.run("ACL SETUSER job on ~user's:*");
    refused("could not start again", "copy-config");
    assertThat(former.run("ACL USERS")).isEqualTo("default");
  }

  @Test
  void theOnlyCopyOfAValueIsReplacedOnlyWithConsent() throws IOException {
    former.run("CONFIG SET timeout 300");
    refused("only copy of timeout '300' on " + former.address(), "copy-config");

    succeeds("copy-config", "--from", former.address());
    assertThat(group.onAll("CONFIG GET timeout")).containsOnly("timeout 300");

    former.run("CONFIG SET appendfsync always");
    other.run("CONFIG SET appendfsync always");
    refused("less durable", "copy-config");
  }

  @Test
  void aValueThatSetServerRefusesIsNotCopied() throws IOException {
    other.run("CONFIG SET min-replicas-to-write 3");

    refused("every write would fail", "copy-config", "--from", other.address(), "--yes");
  }

  @Test
  void anAcceptedDifferenceIsKeptShownAndRevoked() throws Exception {
    other.run("CONFIG SET timeout 300");
    master.run("ACL SETUSER job on nopass");
    until(() -> group.cli("status").out().contains("accepted-differences timeout"));

    succeeds("set", "--all", "accepted-differences", "timeout,user:job");
    group.supervisors.get(0).stop();
    group.supervisors.get(0).start();
    group.awaitDiscovery();

    assertThat(group.cli("status").out())
        .contains("accepted differences: timeout,user:job")
        .doesNotContain("differ from");
    assertThat(group.supervisors.get(0).run("SENTINEL PRECHECK m")).doesNotContain("differ from");
    succeeds("copy-config");
    assertThat(other.run("CONFIG GET timeout")).isEqualTo("timeout 300");
    assertThat(other.run("ACL USERS")).doesNotContain("job");
    refused("ends the accepted difference", "set-server", "timeout", "100");

    succeeds("set", "--all", "accepted-differences", "");
    until(() -> group.cli("status").out().contains("timeout is '300'"));
  }

  private CliResult succeeds(String command, String... arguments) {
    CliResult result = group.cli(command, arguments);
    assertThat(result.status()).as(result.toString()).isZero();
    return result;
  }

  private void refused(String reason, String command, String... arguments) {
    CliResult result = group.cli(command, arguments);
    assertThat(result.err()).contains("nothing was changed", reason);
    assertThat(result.status()).isEqualTo(1);
  }
}
