package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.SupervisedGroup.Member;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the passwords of a running group, which must never see a failed login. */
@NeedsRedis
final class ChangePasswordTest {

  @TempDir private Path folder;

  @SuppressWarnings("NullAway.Init") // Each test starts its own.
  private SupervisedGroup group;

  @AfterEach
  void stop() {
    group.close();
  }

  @Test
  void namedUsersKeepWorkingThroughAFailoverAndRestarts() throws Exception {
    start(
        "admin",
        List.of(
            "user default off",
            "user admin on >old-admin ~* &* +@all",
            "user replication on >old-replication +ping +psync +replconf",
            "user supervisor on >old-supervisor &* +@all",
            "masteruser replication",
            "masterauth old-replication"),
        List.of(
            "user default off",
            "user admin on >old-admin &* +@all",
            "user peer on >old-peer &* +@all",
            "sentinel sentinel-user peer",
            "sentinel sentinel-pass old-peer",
            "sentinel auth-user m supervisor",
            "sentinel auth-pass m old-supervisor"));
    List<String> users = List.of("admin", "replication", "supervisor", "peer");
    for (String user : users) {
      assertSucceeds(change(user));
    }
    group.login = List.of("admin", "new-admin");
    group.awaitDiscovery();
    // A new login renews the links, which the flags do not show.
    for (Member supervisor : group.supervisors) {
      eventually(() -> supervisor.run("SENTINEL WHATIF m").contains("outcome failover "));
    }
    assertThat(group.master().info()).containsEntry("sync_partial_ok", "0");

    Member former = group.master();
    assertSucceeds(group.cli("switchover", "--yes", "--profile", profile().toString()));
    for (Member supervisor : group.supervisors) {
      eventually(() -> !supervisor.run("SENTINEL MASTER m").contains("port " + former.port));
    }
    for (String user : users) {
      assertSucceeds(change(user, "--finish", "--yes"));
    }

    assertOnlyNewPasswordsWorkAfterRestarts("admin");
  }

  @Test
  void requirepassWaitsForANodeThatIsDown() throws Exception {
    start(
        "default",
        List.of("requirepass old-default", "masterauth old-default"),
        List.of("requirepass old-default", "sentinel auth-pass m old-default"));
    assertThat(change("default", "--finish", "--yes").err()).contains("without --finish first");

    String old = Files.writeString(folder.resolve("old.txt"), "old-default").toString();
    String[] unchanged = {"default", "-a", "old-default", "--new-password-file", old};
    assertThat(group.cli("change-password", unchanged).err()).contains("already the only password");

    Member replica = group.replica();
    replica.stop();
    assertThat(change("default").status()).isEqualTo(6);
    assertThat(group.master().run("CONFIG GET masterauth")).endsWith("old-default");
    assertThat(change("default", "--finish", "--yes").status()).isEqualTo(6);
    replica.start();

    assertSucceeds(change("default"));
    String[] mistake = {
      "default", "--finish", "--yes", "-a", "new-default", "--new-password-file", old
    };
    assertThat(group.cli("change-password", mistake).err()).contains("seems to be the old one");
    assertThat(change("default", "--finish").err()).contains("Add --yes");
    assertSucceeds(change("default", "--finish", "--yes"));

    group.login = List.of("default", "new-default");
    assertOnlyNewPasswordsWorkAfterRestarts("default");
    assertThat(replica.file).content().doesNotContain("old-default");
  }

  private void start(String user, List<String> servers, List<String> supervisors) throws Exception {
    List<String> login = List.of(user, "old-" + user);
    group =
        SupervisedGroup.start(
            folder, Optional.of(ServerBinary.REDIS), servers, 2, supervisors, login);
    Files.write(profile(), List.of("user " + user, "password old-" + user));
  }

  private Path profile() {
    return folder.resolve("profile");
  }

  private CliResult change(String user, String... options) throws IOException {
    Path file = Files.writeString(folder.resolve("password.txt"), "\uFEFFnew-" + user + "\r\n");
    List<String> arguments = new ArrayList<>(List.of(user, "--profile", profile().toString()));
    arguments.addAll(List.of("--new-password-file", file.toString()));
    arguments.addAll(List.of(options));
    CliResult result = group.cli("change-password", arguments.toArray(String[]::new));
    assertThat(result.toString()).doesNotContain("new-" + user, "old-" + user);
    return result;
  }

  private static void assertSucceeds(CliResult result) {
    assertThat(result.status()).as(result.toString()).isZero();
  }

  private void assertOnlyNewPasswordsWorkAfterRestarts(String user) throws Exception {
    List<Member> all = Stream.concat(group.servers.stream(), group.supervisors.stream()).toList();
    assertNoFailedLogin(all);
    group.supervisors.forEach(Member::stop);
    group.servers.forEach(Member::stop);
    for (Member member : all) {
      member.start();
    }
    group.awaitReplication();
    group.awaitDiscovery();
    assertNoFailedLogin(all);
    for (Member member : all) {
      assertThat(member.run("AUTH " + user + " old-" + user)).startsWith("WRONGPASS");
    }
  }

  private static void assertNoFailedLogin(List<Member> members) throws IOException {
    for (Member member : members) {
      assertThat(member.run("ACL LOG 100")).doesNotContain("reason auth", "NOAUTH");
    }
  }
}
