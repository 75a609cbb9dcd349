package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.recorder.Recorder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SupervisorStartTest {

  @Test
  void aFailedStartReleasesTheRecordingDirectory(@TempDir Path directory) throws Exception {
    String lines = "bind 127.0.0.1\nnode.name a@127.0.0.1\ncluster.secret 0123456789abcdef\n";
    Path config = Files.writeString(directory.resolve("sentinel.conf"), lines);
    Files.writeString(directory.resolve("sentinel.conf.cluster.json"), "{");
    ConfigFile file = ConfigFile.open(ConfigSource.of(config.toString()), Supervisor::newId);
    Recorder.Settings recording = new Recorder.Settings(directory.resolve("recording"), 1);
    Supervisor.Owner owner = new SupervisorTlsTest.Embedded();

    assertThatThrownBy(
            () -> Supervisor.start(file, SupervisorObserver.NONE, owner, Optional.of(recording)))
        .hasMessageContaining("is damaged");

    Recorder.open(recording, "test", bytes -> {}, events -> {}).close();
  }
}
