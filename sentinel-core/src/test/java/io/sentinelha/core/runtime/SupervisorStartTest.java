package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.recorder.Recorder;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsAVoteThatItsPredecessorGaveAfterTheFileWasOpened(
      boolean hasStateDirectory, @TempDir Path directory) throws Exception {
    int port = FreePorts.next();
    String lines = "bind 127.0.0.1\nport " + port + "\nsentinel monitor m 127.0.0.1 1 2\n";
    Path config = Files.writeString(directory.resolve("sentinel.conf"), lines);
    ConfigSource plain = ConfigSource.of(config.toString());
    ConfigSource source = hasStateDirectory ? plain.withStateDirectory(directory) : plain;

    ConfigFile early;
    try (Supervisor predecessor = start(ConfigFile.open(source, Supervisor::newId))) {
      early = ConfigFile.open(source, Supervisor::newId);
      assertThat(askForVote(port, "a".repeat(40))).contains("a".repeat(40));
      assertThat(predecessor.isAlive()).isTrue();
    }

    try (Supervisor successor = start(early)) {
      assertThat(askForVote(port, "b".repeat(40))).doesNotContain("b".repeat(40)).contains(":9");
      assertThat(successor.isAlive()).isTrue();
    }
    start(ConfigFile.open(source, Supervisor::newId)).close(); // The lock was released.
  }

  private static Supervisor start(ConfigFile file) throws IOException {
    return Supervisor.start(file, SupervisorObserver.NONE, new SupervisorTlsTest.Embedded());
  }

  private static String askForVote(int port, String candidate) throws IOException {
    try (RawClient client = new RawClient(port)) {
      return client.call("SENTINEL", "is-master-down-by-addr", "127.0.0.1", "1", "9", candidate);
    }
  }
}
