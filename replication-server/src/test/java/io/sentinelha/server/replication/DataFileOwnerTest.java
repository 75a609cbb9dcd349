package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.resp.file.FileOps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A data file belongs to one running server, and other users cannot read it. */
final class DataFileOwnerTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"--save, 60 1, dbfilename", "--appendonly, yes, appenddirname"})
  void aSecondServerNeedsAFileOfItsOwn(String persistence, String value, String directive)
      throws Exception {
    try (TestServer first = new TestServer(directory, persistence, value)) {
      first.line("SET owner first");

      assertThatThrownBy(() -> new TestServer(directory, persistence, value))
          .hasMessageContaining("another running server")
          .hasMessageContaining(directive);
      try (TestServer second =
          new TestServer(directory, persistence, value, "--" + directive, "second")) {
        assertThat(second.line("DBSIZE")).isEqualTo(":0\r\n");
      }
    }
    try (TestServer again = new TestServer(directory, persistence, value)) {
      assertThat(again.line("PING")).isEqualTo("+PONG\r\n");
    }
  }

  @Test
  void serversWithoutPersistenceShareADirectoryUntilOneSaves() throws Exception {
    try (TestServer first = new TestServer(directory);
        TestServer second = new TestServer(directory)) {
      assertThat(first.line("SAVE")).isEqualTo("+OK\r\n");
      assertThat(second.line("SAVE")).startsWith("-ERR");
    }
  }

  @Test
  void otherUsersCannotReadTheFiles() throws Exception {
    try (TestServer server = new TestServer(directory, "--appendonly", "yes")) {
      server.line("SET a 1");
      server.line("SAVE");
    }

    try (Stream<Path> files = Files.walk(directory)) {
      assertThat(files.filter(Files::isRegularFile))
          .hasSizeGreaterThan(3)
          .noneMatch(FileOps.DISK::isReadableByAll);
    }
  }
}
