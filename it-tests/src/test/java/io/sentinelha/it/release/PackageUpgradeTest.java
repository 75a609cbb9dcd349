package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Cli;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs dpkg in a chroot, on packages that have the real layout and maintainer scripts but no
 * program. Its standard input is closed, so a question makes it fail. Needs root.
 */
@SharesCores
final class PackageUpgradeTest {

  private static final List<String> FILES = List.of("sentinel.conf", "proxy.conf", "server.conf");

  /** Each package's samples consist of its version, so they change with every upgrade. */
  private static final String FUNCTIONS =
      """
      repository=$0
      samples() { mkdir -p $1; for name in $3; do echo $2 >$1/$name.conf; done; }
      # The machine's dpkg.cfg may answer the question, which would hide it.
      apply() {
        dpkg --root="$PWD/root" --log=dpkg.log --force-depends --force-unsafe-io \\
          --refuse-confold,confdef,confnew "$@"
      }
      install_current() {
        mkdir -p tree-$1/share
        samples tree-$1/deploy $1 'sentinel proxy server'
        "$repository/deploy/scripts/make-deb" tree-$1 $1 package-$1 .
        apply --install sentinel-ha_$1_*.deb
      }
      # Up to release 1.2.0, the samples were conffiles.
      install_released() {
        samples package-$1/etc/sentinel-ha $1 "${2:-sentinel proxy server}"
        mkdir -m 755 package-$1/DEBIAN
        (cd package-$1 && find etc -type f -printf '/%p\\n' >DEBIAN/conffiles)
        sed "s/@VERSION@/$1/; s/@ARCHITECTURE@/all/; s/@SIZE@/1/" \\
          "$repository/deploy/debian/control" >package-$1/DEBIAN/control
        dpkg-deb -Zgzip --build package-$1 $1.deb
        apply --install $1.deb
      }
      """;

  @TempDir private Path directory;
  private Path etc;

  @BeforeEach
  void makeRoot() throws IOException {
    etc = directory.resolve("root/etc/sentinel-ha");
    run(
        """
        programs=$(which sh rm install chgrp getent grep sed chmod sync mv)
        mkdir -p root/bin root/dev root/etc root/var/lib/dpkg
        cp $programs root/bin
        cp --parents $(ldd $programs | grep -o '/[^ ]*\\.so[^ ]*' | sort -u) root
        echo sentinel-ha:x:60002:60002::/: >root/etc/passwd
        echo sentinel-ha:x:60002: >root/etc/group
        """);
  }

  @Test
  void aFirstInstallationCopiesTheMissingSamplesAndAPurgeRemovesThem() throws IOException {
    Files.writeString(Files.createDirectories(etc).resolve("proxy.conf"), "prepared\n");

    run("install_current 2.0.0");

    assertThat(etc.resolve("proxy.conf")).hasContent("prepared");
    for (Path sample : List.of(etc.resolve("sentinel.conf"), etc.resolve("server.conf"))) {
      assertThat(sample).hasContent("2.0.0");
      assertThat(Files.getAttribute(sample, "unix:gid")).isEqualTo(60002);
      assertThat(Files.getPosixFilePermissions(sample))
          .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }

    run("apply --remove sentinel-ha");
    assertThat(etc.resolve("sentinel.conf")).exists();
    run("apply --purge sentinel-ha");
    assertThat(etc).doesNotExist();
  }

  @Test
  void editedConffilesSurviveEveryUpgradeWithoutAQuestion() throws IOException {
    run("install_released 1.1.0");
    editFiles();

    run("install_current 2.0.0; install_current 2.1.0");

    assertEditedAndPurged();
  }

  @Test
  void anUpgradeThatStoppedAtTheQuestionIsCompletedByTheNextOne() throws IOException {
    run("install_released 1.1.0");
    editFiles();
    assertThat(run("install_released 1.2.0 || true")).contains("conffile prompt");

    run("install_current 2.0.0");

    assertEditedAndPurged();
  }

  @Test
  void anUpgradeAddsANewSampleButNotOneThatWasDeleted() throws IOException {
    run("install_released 1.0.0 'sentinel proxy'");
    Files.delete(etc.resolve("proxy.conf"));

    run("install_current 2.0.0");

    assertThat(etc.resolve("server.conf")).hasContent("2.0.0");
    assertThat(etc.resolve("proxy.conf")).doesNotExist();
  }

  @Test
  void anUpgradeReplacesTheHooksOfAnEarlierReleaseAndKeepsTheOperatorsLines() throws IOException {
    run("install_released 1.2.0");
    Path dropIns = directory.resolve("root/etc/systemd/system/redis-server.service.d");
    String released =
        Files.readString(
            CheckedCommand.ROOT.resolve("it-tests/src/test/resources/released/hooks-1.2.0.conf"));
    Files.writeString(
        Files.createDirectories(dropIns).resolve("sentinel-ha.conf"), released + "Nice=-5\n");
    Cli.run(directory, "init", "group", "--hosts", "10.0.0.1,10.0.0.2,10.0.0.3", "--no-tls");
    List<String> current = Files.readAllLines(directory.resolve("group/10.0.0.1/hooks.conf"));

    Path server =
        Files.createDirectories(directory.resolve("root/etc/redis")).resolve("redis.conf");
    Files.writeString(server, "user default off resetchannels -@all\n");
    assertThat(run("install_current 2.0.0 2>&1")).contains("loses transactions");
    Files.writeString(server, "user default off ~* &* +@all\n");
    assertThat(run("install_current 2.1.0 2>&1")).doesNotContain("loses transactions");

    assertThat(dropIns.resolve("sentinel-ha.conf")).doesNotExist();
    // The first line has the group's ID.
    List<String> updated = Files.readAllLines(dropIns.resolve("00-sentinel-ha.conf"));
    assertThat(updated).endsWith("Nice=-5");
    assertThat(updated.subList(1, updated.size() - 1))
        .isEqualTo(current.subList(1, current.size()));
  }

  private void editFiles() throws IOException {
    for (String file : FILES) {
      Files.writeString(etc.resolve(file), "edited\n");
    }
  }

  private void assertEditedAndPurged() throws IOException {
    FILES.forEach(file -> assertThat(etc.resolve(file)).hasContent("edited"));
    run("apply --purge sentinel-ha");
    assertThat(etc).doesNotExist();
  }

  private String run(String script) throws IOException {
    return CheckedCommand.run(
        directory,
        "env",
        "LC_ALL=C",
        "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
        "sh",
        "-ec",
        FUNCTIONS + script,
        CheckedCommand.ROOT.toString());
  }
}
