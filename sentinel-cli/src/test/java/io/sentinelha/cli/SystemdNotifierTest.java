package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.sentinelha.core.config.ServerSettings.Supervision;
import io.sentinelha.testkit.NeedsLinux;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests systemd notifications over a real socket. */
@NeedsLinux
final class SystemdNotifierTest {

  @ParameterizedTest
  @EnumSource(names = {"SYSTEMD", "AUTO"})
  void systemdIsNotifiedOfStartAndStop(Supervision supervised, @TempDir Path folder)
      throws Exception {
    String path = folder.resolve("notify").toString();
    try (DatagramReceiver systemd = DatagramReceiver.at(path)) {
      SystemdNotifier manager = SystemdNotifier.of(supervised, path);
      manager.ready("watching 3 masters");
      manager.stopping();
      assertThat(systemd.next()).isEqualTo("READY=1\nSTATUS=watching 3 masters");
      assertThat(systemd.next()).isEqualTo("STOPPING=1");
    }
  }

  @Test
  void anAbstractSocketIsSupported() throws Exception {
    String name = "sentinel-ha-test-" + ProcessHandle.current().pid();
    try (DatagramReceiver systemd = DatagramReceiver.at("\0" + name)) {
      SystemdNotifier.of(Supervision.SYSTEMD, "@" + name).stopping();
      assertThat(systemd.next()).isEqualTo("STOPPING=1");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NO", "UPSTART"})
  void nothingIsSentUnlessSupervisedIsSet(Supervision supervised, @TempDir Path folder)
      throws Exception {
    String path = folder.resolve("notify").toString();
    try (DatagramReceiver systemd = DatagramReceiver.at(path)) {
      SystemdNotifier.of(supervised, path).ready("unheard");
      SystemdNotifier.of(Supervision.SYSTEMD, null).ready("unheard");
      SystemdNotifier.of(Supervision.SYSTEMD, path).stopping();
      assertThat(systemd.next()).isEqualTo("STOPPING=1");
    }
  }

  @Test
  void aManagerThatIsGoneDoesNotMatter(@TempDir Path folder) {
    SystemdNotifier manager =
        SystemdNotifier.of(Supervision.SYSTEMD, folder.resolve("gone").toString());
    assertThatCode(() -> manager.ready("?")).doesNotThrowAnyException();
  }
}
