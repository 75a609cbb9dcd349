package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Debian maintainer scripts as if under systemd, with only stubs on the PATH. */
@SharesCores
final class PackageScriptsTest {

  @TempDir private Path directory;

  @Test
  void reinstallingKeepsTheUnitEnabledAndObeysTheLocalPolicy() throws IOException {
    for (String name : List.of("systemctl", "deb-systemd-invoke", "getent", "install", "chgrp")) {
      Path stub =
          Files.writeString(directory.resolve(name), "#!/bin/sh\necho " + name + " \"$@\"\n");
      Files.setPosixFilePermissions(stub, PosixFilePermissions.fromString("rwx------"));
    }

    String calls = run("prerm", "remove") + run("postrm", "remove") + run("postinst", "configure");

    assertThat(calls.lines().filter(call -> call.matches("(systemctl|deb-systemd-invoke) .*")))
        .containsExactly(
            "deb-systemd-invoke stop sentinel-ha-proxy.service",
            "deb-systemd-invoke stop sentinel-ha-server.service",
            "deb-systemd-invoke stop sentinel-ha.service",
            "systemctl daemon-reload",
            "systemctl daemon-reload",
            "deb-systemd-invoke restart sentinel-ha.service",
            "deb-systemd-invoke restart sentinel-ha-server.service",
            "deb-systemd-invoke restart sentinel-ha-proxy.service");
  }

  private String run(String script, String action) throws IOException {
    String text =
        Files.readString(CheckedCommand.ROOT.resolve("deploy/debian").resolve(script))
            .replace("/run/systemd/system", ".");
    return CheckedCommand.run(
        directory, "env", "PATH=" + directory, "/bin/sh", "-c", text, script, action, "1.0");
  }
}
