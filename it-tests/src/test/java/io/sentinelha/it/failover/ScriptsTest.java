package io.sentinelha.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Notification and reconfiguration scripts are called in a failover as by Redis Sentinel. */
final class ScriptsTest {

  private static final int WAIT_MILLIS = 60_000;

  static Stream<List<String>> supervisors() {
    return Stream.of(
        List.of(Product.launcher(), "{conf}"), List.of("redis-server", "{conf}", "--sentinel"));
  }

  @ParameterizedTest
  @MethodSource("supervisors")
  void everySupervisorRunsTheReconfigScriptOnceAndReportsWarnings(
      List<String> supervisor, @TempDir Path directory) throws IOException, InterruptedException {
    Path moves = directory.resolve("moves");
    Path warnings = directory.resolve("warnings");
    List<String> lines =
        List.of(
            "sentinel notification-script "
                + ProcessGroup.NAME
                + " "
                + program(directory, warnings),
            "sentinel client-reconfig-script "
                + ProcessGroup.NAME
                + " "
                + program(directory, moves));
    ProcessGroup.Setup plain = Product.group(1_000);
    ProcessGroup.Setup setup =
        new ProcessGroup.Setup(
            Collections.nCopies(3, supervisor),
            plain.servers(),
            plain.downAfterMillis(),
            plain.failoverTimeoutMillis(),
            lines);
    try (ProcessGroup group = ProcessGroup.start(setup, directory)) {
      int from = group.primary().port;
      group.primary().kill();
      int to = group.awaitSwitch(WAIT_MILLIS);

      String addresses = " start 127.0.0.1 " + from + " 127.0.0.1 " + to;
      String observer = ProcessGroup.NAME + " observer" + addresses;
      Await.until(
          "all supervisors ran the reconfiguration script",
          WAIT_MILLIS,
          () -> calls(moves).size() >= 3);
      assertThat(calls(moves))
          .containsExactlyInAnyOrder(ProcessGroup.NAME + " leader" + addresses, observer, observer);
      String address = " " + ProcessGroup.NAME + " 127.0.0.1 " + from;
      String switched = "+switch-master" + address + " 127.0.0.1 " + to;
      Await.until(
          "all supervisors ran the notification script",
          WAIT_MILLIS,
          () -> count(warnings, switched) >= 3);
      assertThat(calls(warnings)).contains("+sdown master" + address);
      assertThat(count(warnings, switched)).isEqualTo(3);
    }
  }

  /** Creates a script that appends its arguments to a file. */
  private static Path program(Path directory, Path output) throws IOException {
    Path file = directory.resolve("to-" + output.getFileName());
    Files.writeString(file, "#!/bin/sh\necho \"$@\" >> " + output + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private static List<String> calls(Path output) throws IOException {
    return Files.exists(output) ? Files.readAllLines(output) : List.of();
  }

  private static long count(Path output, String call) throws IOException {
    return calls(output).stream().filter(call::equals).count();
  }
}
