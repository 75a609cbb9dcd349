package io.sentinelha.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.config.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the shutdown on SIGTERM. */
final class SignalTest {

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"save, nosave, true", "nosave, save, false"})
  void sigintHasItsOwnDirective(String onSigint, String onSigterm, boolean saved) throws Exception {
    CompletableFuture<Integer> status = new CompletableFuture<>();
    List<String> arguments =
        List.of(
            "--port 0",
            "--dir",
            folder.toString(),
            "--shutdown-on-sigint " + onSigint,
            "--shutdown-on-sigterm " + onSigterm);
    try (DataServer server = DataServer.start(ServerConfig.of(arguments), status::complete)) {
      server.requestEndOnInterrupt();

      assertThat(status.get(30, TimeUnit.SECONDS)).isZero();
      assertThat(Files.exists(folder.resolve("dump.rdb"))).isEqualTo(saved);
    }
  }

  @ParameterizedTest
  @CsvSource({"default, false", "save, true", "save now force, true", "nosave, false"})
  void dataAreSavedAsTheDirectiveSays(String words, boolean saved) throws Exception {
    CompletableFuture<Integer> status = new CompletableFuture<>();
    List<String> arguments =
        List.of(
            "--port",
            "0",
            "--save",
            "",
            "--dir",
            folder.toString(),
            "--shutdown-on-sigterm",
            words);
    try (DataServer server = DataServer.start(ServerConfig.of(arguments), status::complete)) {
      server.requestEnd();

      assertThat(status.get(30, TimeUnit.SECONDS)).isZero();
      assertThat(Files.exists(folder.resolve("dump.rdb"))).isEqualTo(saved);
    }
  }
}
