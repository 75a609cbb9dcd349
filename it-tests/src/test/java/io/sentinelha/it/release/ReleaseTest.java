package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.chaos.Images;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the archive, the Debian package and the image from a clone, and runs each in isolation.
 */
@SharesCores
final class ReleaseTest {

  private static final String IMAGE = "sentinel-ha-test/release:" + ProcessHandle.current().pid();
  private static final String WORKED = "writes were acknowledged";

  /** The binding to BoringSSL has version numbers of its own. */
  private static final Pattern NETTY_JAR =
      Pattern.compile("/io/netty/(?!netty-tcnative)[^/]+/([^/]+)/");

  @TempDir private static Path directory;
  private static Path clone;
  private static String bareMachine;

  /** Clones a snapshot of the working tree, so that uncommitted changes are tested. */
  @BeforeAll
  static void makeRelease() throws IOException {
    clone = directory.resolve("a clone");
    CheckedCommand.run(
        CheckedCommand.ROOT,
        "sh",
        "-ec",
        """
        git init -q --bare "$1/origin"
        git --git-dir="$1/origin" --work-tree=. add -A
        git --git-dir="$1/origin" --work-tree=. -c user.name=test -c user.email=test@localhost commit -qm test
        git clone -q "file://$1/origin" "$2"
        """,
        "sh",
        directory.toString(),
        clone.toString());
    // The compiler has just run on the same sources, and would take longer than all tests here.
    boolean reusesClasses = !Soak.isOn();
    if (reusesClasses) {
      String copy = "tar -c */target/classes | tar -C \"$0\" -x";
      CheckedCommand.run(CheckedCommand.ROOT, "sh", "-ec", copy, clone.toString());
    }
    CheckedCommand.run(
        clone,
        "mvn",
        "-Dmaven.main.skip=" + reusesClasses,
        "-B",
        "-q",
        "-P",
        "!checks,!format",
        "-Dmaven.test.skip=true",
        "-pl",
        "sentinel-cli",
        "-am",
        "install");
    CheckedCommand.run(clone, "env", "DIST_IMAGE=" + IMAGE, "bin/dist");
    bareMachine = Images.bareMachine();
  }

  @AfterAll
  static void removeImage() throws IOException {
    CheckedCommand.run(directory, "docker", "rmi", "--force", IMAGE);
  }

  private static String onBareMachine(String user, String script) throws IOException {
    return CheckedCommand.run(
        directory,
        "docker",
        "run",
        "--rm",
        "--network=none",
        "--user",
        user,
        "-v",
        clone.resolve("target/dist") + ":/dist:ro",
        bareMachine,
        "sh",
        "-ec",
        script);
  }

  /** The demo may lose its last write, as asynchronous replication does, and then has status 1. */
  @Test
  void theArchiveRunsTheDemoFromAnyDirectoryForAnyUser() throws IOException {
    assertThat(
            onBareMachine(
                "4711",
                """
                mkdir '/tmp/my programs'
                tar -C '/tmp/my programs' -xf /dist/*.tar.gz
                '/tmp/my programs'/*/bin/sentinel demo || true
                """))
        .contains(WORKED, "writing through the proxy");
  }

  /** The class archives were made in another directory than the one where they are used. */
  @Test
  void theArchiveReplaysItsOwnRecording() throws IOException {
    assertThat(
            onBareMachine(
                "4711",
                """
                mkdir '/tmp/my programs'
                cd '/tmp/my programs'
                tar --strip-components=1 -xf /dist/*.tar.gz
                echo 'sentinel monitor mymaster 127.0.0.1 6379 2' >sentinel.conf
                bin/sentinel run sentinel.conf --record recording &
                until bin/sentinel master-addr mymaster; do kill -0 $!; done
                bin/sentinel set mymaster quorum 1
                kill $!
                wait $!
                bin/sentinel replay recording
                """))
        .contains("+set", "the replay matches the recording");
  }

  @Test
  void thePackageInstallsRunsAsItsUserAndIsPurged() throws IOException {
    assertThat(
            onBareMachine(
                "0",
                """
                mkdir -p /var/lib/dpkg /var/log
                echo root:x:0:0::/:/bin/sh >/etc/passwd
                echo root:x:0: >/etc/group
                dpkg --force-depends --install /dist/*.deb
                as='setpriv --reuid sentinel-ha --regid sentinel-ha --clear-groups'
                start() {
                  while IFS== read -r key value; do
                    if [ "$key" = ExecStart ]; then $as $value & fi
                  done </usr/lib/systemd/system/$1.service
                }
                start sentinel-ha
                supervisor=$!
                until sentinel master-addr mymaster; do kill -0 $!; done
                start sentinel-ha-proxy
                bash -c 'until [[ $(sentinel status) == *"up, 0 clients"* ]]; do ((SECONDS < 120)) || exit; done'
                kill $! $supervisor
                wait $!
                wait $supervisor
                echo /var/lib/sentinel-ha/*
                install -d -o sentinel-ha /var/lib/sentinel-ha-server
                start sentinel-ha-server
                until bash -c 'exec 3<>/dev/tcp/127.0.0.1/6379' 2>/dev/null; do kill -0 $!; done
                kill $!
                wait $! || [ $? = 143 ]
                gzip -dc /usr/share/man/man1/sentinel-status.1.gz
                bash -n /usr/share/bash-completion/completions/sentinel
                dpkg --purge sentinel-ha
                for gone in /opt /etc /var/lib; do [ ! -e $gone/sentinel-ha ]; done
                echo /var/lib/sentinel-ha-server/*/*
                """))
        .contains("sentinel.conf.state.json", "appendonly.aof.manifest", ".TH SENTINEL-STATUS");
  }

  @Test
  void theImageStartsOnAnEmptyVolumeAndIsHealthyIn96Megabytes() throws IOException {
    String name = "sentinel-ha-release-" + ProcessHandle.current().pid();
    CheckedCommand.run(
        directory,
        "docker",
        "run",
        "--detach",
        "--name",
        name,
        "--network=none",
        "--memory=96m",
        "--health-interval=1s",
        IMAGE);
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(
                      CheckedCommand.run(
                          directory,
                          "docker",
                          "inspect",
                          "--format={{.State.Health.Status}}",
                          name))
                  .startsWith("healthy"));
    } finally {
      CheckedCommand.run(directory, "docker", "rm", "--force", "--volumes", name);
    }
    assertThat(
            Long.parseLong(
                CheckedCommand.run(directory, "docker", "inspect", "--format={{.Size}}", IMAGE)
                    .strip()))
        .isLessThan(150_000_000);
  }

  @Test
  void theImageNamesItsLicenseVersionAndCommit() throws IOException {
    String commit = CheckedCommand.run(clone, "git", "rev-parse", "HEAD").strip();

    assertThat(
            CheckedCommand.run(
                directory, "docker", "inspect", "--format={{.Config.Labels}}", IMAGE))
        .contains("image.licenses:Apache-2.0", "image.revision:" + commit)
        .containsPattern("image\\.version:\\d+\\.\\d+");
  }

  @Test
  void theImageRunsTheDemoWithItsProxy() throws IOException {
    String demo = "docker run --rm --network=none " + IMAGE + " demo || true";
    assertThat(CheckedCommand.run(directory, "sh", "-c", demo))
        .contains(WORKED, "writing through the proxy");
  }

  @Test
  void theKitsExampleRunsAsAProjectOfItsOwn() throws IOException {
    Path project = Files.move(clone.resolve("examples/failover-test"), directory.resolve("shop"));

    assertThat(CheckedCommand.run(project, "mvn", "-B", "-ntp", "test"))
        .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");

    // Mixed Netty versions usually work, but occasionally hang in a handshake.
    String report =
        Files.readString(
            project.resolve("target/surefire-reports/TEST-io.sentinelha.example.OrdersTest.xml"));
    assertThat(NETTY_JAR.matcher(report).results().map(jar -> jar.group(1)).distinct())
        .as("versions of Netty on the project's class path")
        .hasSize(1);
  }
}
