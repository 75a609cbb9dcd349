package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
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
    switchOver();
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

    Daemon replica = group.replica();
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

  @Test
  void anOpenGroupGetsItsFirstPasswordThroughAFailoverAndAnInterruption() throws Exception {
    group =
        SupervisedGroup.start(
            folder, Optional.of(ServerBinary.REDIS), List.of(), 2, List.of(), List.of());
    Files.write(profile(), List.of("tls no"));
    assertThat(change("default", "--finish", "--yes").err()).contains("without --finish first");

    assertThat(assertSucceeds(change("default")).err()).contains("not required yet");
    assertThat(profile()).content().contains("server-password new-default");
    assertThat(Files.getPosixFilePermissions(profile()))
        .doesNotContain(PosixFilePermission.OTHERS_READ);
    assertThat(group.onAll("PING")).containsOnly("PONG");
    switchOver();

    assertThat(change("default", "--finish").err()).contains("reconnects without the password");
    // An interrupted run has closed one replica, and this operator has no saved login.
    group.replica().run("ACL SETUSER default >new-default");
    Files.write(profile(), List.of("tls no"));
    assertSucceeds(change("default", "--finish", "--yes"));
    assertThat(group.supervisors.get(0).run("PING")).isEqualTo("PONG");

    assertSucceeds(change("default", "--only", "supervisors"));
    assertSucceeds(change("default", "--only", "supervisors", "--finish", "--yes"));
    group.login = List.of("default", "new-default");
    assertOnlyNewPasswordsWorkAfterRestarts("default");
  }

  @Test
  void differentPasswordsUnderOneNameStayApart() throws Exception {
    start(
        "admin",
        List.of("user admin on >old-admin ~* &* +@all", "user app on >old-app ~* +@all"),
        List.of("user admin on >old-admin &* +@all", "user app on >lookup +ping"));

    assertThat(change("app").err())
        .contains("different passwords", "--only servers or --only supervisors");
    assertSucceeds(change("app", "--only", "servers"));
    assertThat(change("app", "--finish", "--yes").status()).isEqualTo(1);
    assertSucceeds(change("app", "--only", "servers", "--finish", "--yes"));
    assertThat(change("app").err()).contains("different passwords");

    assertThat(group.onAll("AUTH app new-app")).containsOnly("OK");
    for (Daemon supervisor : group.supervisors) {
      assertThat(supervisor.run("AUTH app lookup")).isEqualTo("OK");
      assertThat(supervisor.run("AUTH app new-app")).startsWith("WRONGPASS");
    }
  }

  @Test
  void theProfileReachesEveryMasterThroughoutAChange() throws Exception {
    List<String> servers = List.of("requirepass old-default", "masterauth old-default");
    start(
        "default", servers, List.of("requirepass old-default", "sentinel auth-pass m old-default"));
    try (SupervisedGroup cache =
        SupervisedGroup.start(
            folder.resolve("cache"),
            Optional.of(ServerBinary.REDIS),
            servers,
            0,
            List.of(),
            group.login)) {
      for (Daemon supervisor : group.supervisors) {
        supervisor.run(
            "SENTINEL MONITOR cache 127.0.0.1 " + cache.master().port + " 2",
            "SENTINEL SET cache auth-pass old-default");
      }
      for (Daemon supervisor : group.supervisors) {
        until(() ->
            supervisor.run("SENTINEL MASTER cache").contains("num-slaves 2 num-other-sentinels 1"));
        until(() -> supervisor.run("SENTINEL MASTER cache").contains("flags master "));
      }

      assertThat(assertSucceeds(change("default")).err())
          .contains("'sentinel change-password cache default'");
      assertSucceeds(onCache("call", "PING"));
      assertThat(change("default", "--finish", "--yes").err())
          .contains("nothing was changed", "needed for cache");

      String file = folder.resolve("password.txt").toString();
      assertSucceeds(onCache("change-password", "default", "--new-password-file", file));
      assertThat(profile()).content().doesNotContain("old-default");
      assertSucceeds(change("default", "--finish", "--yes"));
      assertSucceeds(
          onCache("change-password", "default", "--new-password-file", file, "--finish", "--yes"));

      assertSucceeds(onCache("call", "PING"));
      cache.login = List.of("default", "new-default");
      assertThat(cache.onAll("AUTH old-default")).allMatch(reply -> reply.startsWith("WRONGPASS"));
    }
  }

  private CliResult onCache(String command, String... arguments) {
    List<String> all =
        new ArrayList<>(List.of(command, "cache", "--profile", profile().toString()));
    all.addAll(List.of("-p", "" + group.supervisors.get(0).port));
    all.addAll(List.of(arguments));
    return CliResult.of(all.toArray(String[]::new));
  }

  private void switchOver() throws IOException {
    group.awaitDiscovery();
    // A new login renews the links, which the flags do not show.
    for (Daemon supervisor : group.supervisors) {
      until(() -> supervisor.run("SENTINEL WHATIF m").contains("outcome failover "));
    }
    assertThat(group.master().info()).containsEntry("sync_partial_ok", "0");

    Daemon former = group.master();
    assertSucceeds(group.cli("switchover", "--yes", "--profile", profile().toString()));
    for (Daemon supervisor : group.supervisors) {
      until(() -> !supervisor.run("SENTINEL MASTER m").contains("port " + former.port));
    }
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

  private static CliResult assertSucceeds(CliResult result) {
    assertThat(result.status()).as(result.toString()).isZero();
    return result;
  }

  private void assertOnlyNewPasswordsWorkAfterRestarts(String user) throws Exception {
    List<Daemon> all = Stream.concat(group.servers.stream(), group.supervisors.stream()).toList();
    assertNoFailedLogin(all);
    group.supervisors.forEach(Daemon::stop);
    group.servers.forEach(Daemon::stop);
    for (Daemon member : all) {
      member.start();
    }
    group.awaitReplication();
    group.awaitDiscovery();
    assertNoFailedLogin(all);
    for (Daemon member : all) {
      assertThat(member.run("AUTH " + user + " old-" + user)).startsWith("WRONGPASS");
    }
  }

  private static void assertNoFailedLogin(List<Daemon> members) throws IOException {
    for (Daemon member : members) {
      assertThat(member.run("ACL LOG 100")).doesNotContain("reason auth", "NOAUTH");
    }
  }
}
