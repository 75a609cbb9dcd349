package io.sentinelha.it.standby;

import static io.sentinelha.it.setup.InitializedGroup.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.sentinelha.it.Cli;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Waits;
import io.sentinelha.it.setup.InitializedGroup;
import io.sentinelha.it.setup.Machine;
import io.sentinelha.it.setup.Machine.Service;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.Soak;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/moving-in.md into a group from {@code init}. Each side has TLS and its own
 * authority.
 */
final class EncryptedMoveTest {

  /** The source runs on the group's first machine. */
  private static final String SOURCE_HOST = "198.18.0.1";

  private static final int SOURCE_PORT = 6400;
  private static final String SOURCE = SOURCE_HOST + ":" + SOURCE_PORT;
  private static final String PROFILE = " --source-profile old.profile";
  private static final Pattern MACHINE_COMMAND =
      Pattern.compile("ssh -t (\\S+) \"sudo sh -c '(.*)'\"");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @RegisterExtension final Resources resources = new Resources();

  @TestFactory
  List<DynamicTest> longForm() {
    return Soak.choose(List.of(), List.of(dynamicTest("from a lone server", this::move)));
  }

  private void move() throws Exception {
    TestAuthority old = TestAuthority.root(directory, "old", "IP:" + SOURCE_HOST);
    Files.writeString(
        directory.resolve("old.profile"),
        "supervisors %s\npassword %s\ncacert %s\ncert %s\nkey %s\n"
            .formatted(
                SOURCE,
                Site.PASSWORD,
                old.certificateFile(),
                old.certificateFile(),
                old.keyFile()));
    String link = "--source " + SOURCE + PROFILE;
    InitializedGroup group = resources.add(InitializedGroup.start(directory, link.split(" ")));
    startSource(group, old);
    assertThat(atSource(group, old, "SET counter 100")).isEqualTo("OK");

    run(group, "init group --add-source-user " + link);
    try (RespClient supervisor =
        group.connect(group.machines().get(0), Service.SUPERVISOR, "admin")) {
      Waits.until(
          "the link has logged in",
          () ->
              ""
                  .equals(
                      RespClient.toMap(supervisor.call("SENTINEL", "STANDBY", "STATUS", NAME))
                          .get("source-problem")));
    }
    run(group, "standby follow " + NAME + " --dry-run" + PROFILE);
    run(group, "standby follow " + NAME + PROFILE);
    try (RespClient application = group.connect(group.machines().get(1), Service.PROXY, "app")) {
      assertThat(RespClient.text(application.call("INCR", "counter"))).isEqualTo("101");
      assertThat(atSource(group, old, "INCR counter")).isEqualTo("102");

      run(group, "standby switchover " + NAME + " --dry-run" + PROFILE);
      run(group, "standby switchover " + NAME + " --yes" + PROFILE);

      assertThat(RespClient.text(application.call("INCR", "counter"))).isEqualTo("103");
    }
    assertThat(atSource(group, old, "INCR counter")).startsWith("NOREPLICAS");
    assertThat(atSource(group, old, "ACL LOG"))
        .as("denied commands")
        .doesNotContain("reason\ncommand");

    cleanUp(group);
    for (Machine machine : group.machines()) {
      assertThat(machine.run("ls", "/etc/sentinel-ha")).doesNotContain("link", "source");
      try (RespClient application = group.connect(machine, Service.PROXY, "app")) {
        assertThat(RespClient.text(application.call("GET", "counter"))).isEqualTo("103");
      }
    }
  }

  private void startSource(InitializedGroup group, TestAuthority old) throws IOException {
    Machine machine = group.machines().get(0);
    assertThat(machine.address()).isEqualTo(SOURCE_HOST);
    String user =
        machine.run(
            "grep",
            "^user app ",
            group.files().resolve(SOURCE_HOST).resolve("redis.conf").toString());
    Path file =
        Files.write(
            directory.resolve("old.conf"),
            List.of(
                "port 0",
                "tls-port " + SOURCE_PORT,
                "tls-cert-file " + old.certificateFile(),
                "tls-key-file " + old.keyFile(),
                "tls-ca-cert-file " + old.certificateFile(),
                "dir " + directory,
                "requirepass " + Site.PASSWORD,
                user));
    ChildProcess source =
        resources.add(
            ChildProcess.start(
                directory, machine.inside(List.of("redis-server", file.toString()))));
    Waits.until("the source is ready", () -> source.output().contains("Ready to accept"));
  }

  private static String atSource(InitializedGroup group, TestAuthority old, String command)
      throws IOException {
    String client =
        "redis-cli -h %s -p %d --no-auth-warning -a %s --tls --cacert %s --cert %s --key %s "
            .formatted(
                SOURCE_HOST,
                SOURCE_PORT,
                Site.PASSWORD,
                old.certificateFile(),
                old.certificateFile(),
                old.keyFile());
    return group.machines().get(0).run((client + command).split(" ")).strip();
  }

  private static void cleanUp(InitializedGroup group) throws IOException {
    Matcher printed =
        MACHINE_COMMAND.matcher(run(group, "standby cleanup " + NAME + " --directory group --yes"));
    for (Machine machine : group.machines()) {
      assertThat(printed.find()).isTrue();
      assertThat(printed.group(1)).isEqualTo(machine.address());
      machine.run("sh", "-c", printed.group(2));
      machine.start(Service.PROXY);
      machine.awaitListening(Service.PROXY);
    }
  }

  private static String run(InitializedGroup group, String line) throws IOException {
    Cli.Outcome outcome = group.sentinel(line.split(" "));
    assertThat(outcome.status()).as("%s: %s", line, outcome).isZero();
    return String.join("\n", outcome.out());
  }
}
