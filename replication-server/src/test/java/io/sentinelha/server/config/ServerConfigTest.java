package io.sentinelha.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.server.DataServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServerConfigTest {

  @TempDir Path folder;

  @Test
  void everyErrorNamesFileLineDirectiveAndRule() throws Exception {
    Path file = folder.resolve("redis.conf");
    Files.writeString(
        file, "# a comment\nport 0\nno-such-thing 1\nmaxclients many\nbind \"127.0.0.1\ntimeout\n");
    List<String> arguments = List.of(file.toString(), "--tcp-keepalive", "-1", "--nor-this", "x");
    assertThatThrownBy(() -> DataServer.start(ServerConfig.of(arguments), status -> {}))
        .isInstanceOfSatisfying(
            ServerConfigException.class,
            e ->
                assertThat(e.problems())
                    .containsExactlyInAnyOrder(
                        file + ":3: no-such-thing: unknown directive",
                        file + ":4: maxclients: argument couldn't be parsed into an integer",
                        file + ":5: has unbalanced quotes",
                        file + ":6: timeout: wrong number of arguments",
                        "command line: tcp-keepalive: argument must be between 0 and 2147483647"
                            + " inclusive",
                        "command line: nor-this: unknown directive"));
  }

  @Test
  void argumentsAreReadAsRedisReadsThem() {
    ServerConfig config =
        ServerConfig.of(
            List.of(
                "--port 0",
                "--requirepass",
                "--secret",
                "--proc-title-template",
                "--my--title",
                "--save",
                "--maxmemory-policy volatile-lru",
                "--syslog-ident \"a b\""));

    assertThat(config.word("port")).contains("0");
    assertThat(config.word("requirepass")).contains("--secret");
    assertThat(config.word("proc-title-template")).contains("--my--title");
    assertThat(config.word("maxmemory-policy")).contains("volatile-lru");
    assertThat(config.word("syslog-ident")).contains("a b");
  }

  @Test
  void listsMayStandInQuotes() throws Exception {
    List<String> arguments =
        List.of(
            "--port 0",
            "--dir",
            folder.toString(),
            "--save 3600 1000 600 10000",
            "--client-output-buffer-limit",
            "replica 2mb 1mb 5");
    try (DataServer server = DataServer.start(ServerConfig.of(arguments), status -> {})) {
      assertThat(server.port()).isZero();
    }
  }

  @Test
  void aMissingFileIsReported() {
    String missing = folder.resolve("missing.conf").toString();
    assertThatThrownBy(() -> DataServer.start(ServerConfig.of(List.of(missing)), status -> {}))
        .isInstanceOf(ServerConfigException.class)
        .hasMessageContaining(missing + ": cannot be read");
  }

  private String problems(byte[] content, String... more) throws IOException {
    Path file = Files.write(folder.resolve("redis.conf"), content);
    List<String> arguments = new ArrayList<>(List.of(file.toString()));
    arguments.addAll(List.of("--port", "0", "--dir", folder.toString()));
    arguments.addAll(List.of(more));
    try (DataServer server = DataServer.start(ServerConfig.of(arguments), status -> {})) {
      return "listens on " + server.port();
    } catch (ServerConfigException e) {
      return String.join("\n", e.problems()).replace(folder + "/", "");
    } catch (ListenException e) {
      throw new AssertionError(e);
    }
  }

  private String problems(String content) throws IOException {
    return problems(content.getBytes(UTF_8));
  }

  @Test
  void whatOtherEditorsSaveIsReadOrNamed() throws IOException {
    assertThat(problems("# caf\u00e9\r\nhz 10\r\n".getBytes(ISO_8859_1))).isEqualTo("listens on 0");
    assertThat(problems("dbfilename caf\u00e9".getBytes(ISO_8859_1)))
        .isEqualTo("redis.conf:1: dbfilename: must be UTF-8 text");
    assertThat(problems("\ufeffhz 10")).isEqualTo("listens on 0");
    assertThat(problems("hz 10".getBytes(UTF_16LE)))
        .isEqualTo("redis.conf: is UTF-16: save it as UTF-8");
    assertThat(problems("hz 10\u00a0"))
        .startsWith("redis.conf:1: hz has an invisible character (U+00A0)");
  }

  @Test
  void aPasswordAfterACommentThatEndsInCrIsNotLostSilently() throws IOException {
    assertThat(problems("# cache\rrequirepass secret\r"))
        .isEqualTo("redis.conf:1: has CR line endings: convert them to LF");
  }

  @ParameterizedTest
  @CsvSource({
    "requirepass secret7, rw-r--r--, true",
    "user app on >secret7, rw-r--r--, true",
    "tls-key-file-pass secret7, rw-r--r--, true",
    "requirepass secret7, rw-r-----, false",
    "user app on nopass, rw-r--r--, false",
    "requirepass \"\", rw-r--r--, false"
  })
  void aPasswordInAWorldReadableFileCausesAWarning(String line, String mode, boolean isExposed)
      throws IOException {
    Path file = Files.writeString(folder.resolve("redis.conf"), line);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));

    assertThat(ServerConfig.of(List.of(file.toString())).warnings())
        .isEqualTo(isExposed ? List.of(file + ": " + ConfigLint.WORLD_READABLE) : List.of());
  }

  @Test
  void suspiciousValuesCauseWarningsThatHideThem() throws IOException {
    Path file = folder.resolve("redis.conf");
    Files.writeString(file, "requirepass secret7\u3000\nmasterauth \u201csecret7\u201d\nport 0");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    assertThat(ServerConfig.of(List.of(file.toString())).warnings())
        .containsExactly(
            file + ":1: requirepass has an invisible character (U+3000) in a value: retype it",
            file
                + ":2: masterauth has typographic quotes around a value, and they are part of it:"
                + " use plain ones (\")");
    assertThat(problems("requirepass\u00a0secret7"))
        .isEqualTo(
            "redis.conf:1: requirepass has an invisible character (U+00A0) after it"
                + " instead of a space");
  }

  @Test
  void aPasswordOnALineOfItsOwnIsNotShown() throws IOException {
    assertThat(problems("hz 10\nhunter2")).isEqualTo("redis.conf:2: unknown directive");
  }

  @Test
  void aMisspelledDirectiveGetsASuggestion() throws IOException {
    assertThat(problems("apendonly yes")).endsWith("did you mean 'appendonly'?");
  }

  @Test
  void filesMayIncludeOthers() throws IOException {
    Files.createDirectories(folder.resolve("conf.d"));
    Files.writeString(folder.resolve("conf.d/a.conf"), "hz 20\ninclude b.conf\n");
    Files.writeString(folder.resolve("conf.d/b.conf"), "no-such-thing 1\n");
    assertThat(problems("include conf.d/a*.conf\ninclude conf.d/z*.conf"))
        .isEqualTo("b.conf:1: no-such-thing: unknown directive");
    assertThat(problems("include redis.conf"))
        .isEqualTo(
            "redis.conf:1: include: must not lead back to a file that is being read: redis.conf");
    assertThat(problems("include missing.conf"))
        .startsWith("redis.conf:1: include: cannot be read (no such file or directory): ");
  }

  @Test
  void unsupportedDirectivesAreAcceptedUnlessIgnoringThemIsUnsafe() throws IOException {
    assertThat(
            problems(
                """
                cluster-enabled no
                lua-time-limit 5000
                io-threads 4
                supervised systemd
                list-max-ziplist-entries 512
                locale-collate ""
                maxmemory-clients 5%
                latency-tracking-info-percentiles 50 99
                """))
        .isEqualTo("listens on 0");
    assertThat(problems("cluster-enabled yes\nloadmodule /x.so\ntls-ciphers DEFAULT"))
        .isEqualTo(
            """
            redis.conf:1: cluster-enabled: cluster mode is not supported: set it to no, or use redis-server
            redis.conf:2: loadmodule: modules are not supported: remove the directive, or use redis-server\
            """);
  }

  /** All that the redis.conf of a distribution sets but for replication. */
  @Test
  void aUsualRedisConfIsTakenAsItIs() throws Exception {
    Path file = folder.resolve("redis.conf");
    try (InputStream usual = ServerConfigTest.class.getResourceAsStream("usual-redis.conf")) {
      Files.copy(Objects.requireNonNull(usual), file);
    }
    List<String> arguments = List.of(file.toString(), "--port", "0", "--dir", folder.toString());
    List<String> levels = new ArrayList<>();
    try (DataServer server =
        DataServer.start(ServerConfig.of(arguments), status -> {}, levels::add)) {
      assertThat(server.port()).isZero();
    }
    assertThat(levels).containsExactly("notice");
  }
}
