package io.sentinelha.it.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Cli;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * For each class of configuration error, the supervisor reports the line and the cause, exits with
 * status 1, and leaves the file and its directory unchanged.
 */
@SharesCores
final class ConfigErrorsTest {

  private static final String MASTER = "sentinel monitor orders 127.0.0.1 6379 2\n";
  private static final String MODE = "rw-r-----";
  private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000_000_000L);
  private static final int AT_ONCE = 4;

  /** The content of the file, and the message expected after the file name. */
  private static final Map<String, String> CASES = new LinkedHashMap<>();

  static {
    CASES.put("nosuch-directive 1", ":1: nosuch-directive is not a known directive");
    CASES.put("\n\nsentinel nosuch orders 1", ":3: nosuch is not a known directive");
    CASES.put(
        "# a comment\n" + MASTER + "sentinle monitor", ":3: sentinle is not a known directive");
    CASES.put("port", ":1: port takes <port>: got 0 arguments");
    CASES.put("port 1 2", ":1: port takes <port>: got 2 arguments");
    CASES.put("port x", ":1: port must be a whole number: got x");
    CASES.put("port 65536", ":1: port must be <= 65535: got 65536");
    CASES.put("maxclients 0", ":1: maxclients must be > 0: got 0");
    CASES.put("protected-mode maybe", ":1: protected-mode must be yes or no: got maybe");
    CASES.put(
        "loglevel loud",
        ":1: loglevel must be one of debug, verbose, notice, warning, nothing: got loud");
    CASES.put(
        "unixsocketperm 999", ":1: unixsocketperm must be an octal number in 0..777: got 999");
    CASES.put("dir /no/such", ":1: dir must name an existing directory: got /no/such");
    CASES.put(
        "logfile /no/such/log", ":1: logfile must be in an existing directory: got /no/such/log");
    CASES.put(
        "include nosuch.conf",
        ":1: include cannot be read (no such file or directory): got nosuch.conf");
    CASES.put("aclfile /no/such", ":1: aclfile must name a readable file: got /no/such");
    CASES.put(
        "user alice on >secret +nosuch",
        ":1: user must have valid ACL rules for the user 'alice': Unknown command or category name"
            + " in ACL");
    CASES.put(
        "tls-port 1", ":1: tls-port cannot be enabled: TLS needs tls-cert-file and tls-key-file");
    CASES.put(MASTER + "sentinel auth-pass orders \"open", ":2: has unbalanced quotes");
    CASES.put(
        "sentinel monitor orders 127.0.0.1 6379",
        ":1: monitor for 'orders' takes <name> <ip> <port> <quorum>: got 3 arguments");
    CASES.put(
        "sentinel monitor orders 127.0.0.1 6379 0",
        ":1: monitor for 'orders' must have quorum > 0: got 0");
    CASES.put(
        "sentinel monitor orders no/host 6379 2",
        ":1: monitor for 'orders' must have as address an IPv4 or IPv6 address or a host name");
    CASES.put(
        "sentinel monitor a,b 127.0.0.1 1 1",
        ":1: monitor for 'a,b' must have a name without commas and control characters: got a,b");
    CASES.put(MASTER + MASTER.replace("6379", "6380"), ":2: monitor for 'orders' is a duplicate");
    CASES.put(
        "sentinel down-after-milliseconds nobody 5000",
        ":1: down-after-milliseconds for 'nobody' refers to a master that has no 'sentinel monitor' line");
    CASES.put(
        MASTER + "sentinel down-after-milliseconds orders -5",
        ":2: down-after-milliseconds for 'orders' must be > 0: got -5");
    CASES.put(MASTER + "sentinel auth-pass orders", ":2: auth-pass takes <name> <password>: got 1");
    CASES.put(
        MASTER
            + "sentinel known-sentinel orders 127.0.0.1 1 a\n"
            + "sentinel known-sentinel orders 127.0.0.1 2 a",
        ":3: known-sentinel for 'orders' must not list a peer id with two addresses: got a");
    CASES.put("sentinel myid short", ":1: myid must have 40 characters: got short");
    CASES.put(
        "sentinel current-epoch 18446744073709551615",
        ":1: current-epoch must be in 0..4611686018427387903");
    CASES.put(
        "sentinel resolve-hostnames perhaps",
        ":1: resolve-hostnames must be yes or no: got perhaps");
  }

  @Test
  void everyClassOfErrorIsExplainedAndNothingIsTouched(@TempDir Path directory) throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE);
    try {
      List<Callable<String>> checks = new ArrayList<>();
      CASES.forEach((content, text) -> checks.add(() -> check(directory, content, text)));
      for (Future<String> done : pool.invokeAll(checks)) {
        done.get();
      }
    } finally {
      pool.shutdownNow();
    }
  }

  @Test
  void missingFileIsNamed(@TempDir Path directory) throws IOException {
    Path conf = directory.resolve("nowhere.conf");

    Cli.Outcome outcome = Cli.run(directory, conf.toString());

    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err()).anyMatch(line -> line.startsWith(conf + ": cannot be read"));
  }

  private static String check(Path directory, String content, String text) throws IOException {
    Path home = Files.createTempDirectory(directory, "home");
    Path conf = home.resolve("sentinel.conf");
    Files.writeString(conf, content + "\n");
    Files.setPosixFilePermissions(conf, PosixFilePermissions.fromString(MODE));
    Files.setLastModifiedTime(conf, LONG_AGO);

    Cli.Outcome verdict = Cli.run(home, conf.toString());

    assertThat(verdict.err()).as(content).anyMatch(line -> line.startsWith(conf + text));
    assertThat(verdict.status()).as(content).isEqualTo(1);
    assertThat(Files.readString(conf)).isEqualTo(content + "\n");
    assertThat(Files.getLastModifiedTime(conf)).isEqualTo(LONG_AGO);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(conf))).isEqualTo(MODE);
    try (Stream<Path> files = Files.list(home)) {
      assertThat(files).as(content).containsExactly(conf);
    }
    return text;
  }
}
