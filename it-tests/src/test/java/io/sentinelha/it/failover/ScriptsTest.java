package io.sentinelha.it.failover;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.GroupBuilder;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Notification and reconfiguration scripts are called in a failover as by Redis Sentinel. */
final class ScriptsTest {

  /** The run with redis-sentinel only confirms the expectations. */
  static Stream<List<String>> supervisors() {
    return Stream.of(Product.SUPERVISOR, Product.REDIS_SENTINEL).limit(Soak.choose(1, 2));
  }

  @ParameterizedTest
  @MethodSource("supervisors")
  void everySupervisorRunsTheReconfigScriptOnceAndReportsWarnings(
      List<String> supervisor, @TempDir Path directory) throws IOException, InterruptedException {
    Path moves = directory.resolve("moves");
    Path warnings = directory.resolve("warnings");
    GroupBuilder builder =
        Product.group(1_000)
            .supervisors(ProcessGroup.alike(supervisor))
            .lines("sentinel notification-script mymaster " + program(directory, warnings))
            .lines("sentinel client-reconfig-script mymaster " + program(directory, moves));
    try (ProcessGroup group = builder.start(directory)) {
      int from = group.primary().port;
      group.primary().kill();
      int to = group.awaitSwitch(WAIT_MILLIS);

      String addresses = " start 127.0.0.1 " + from + " 127.0.0.1 " + to;
      String observer = ProcessGroup.NAME + " observer" + addresses;
      until("all supervisors ran the reconfiguration script", () -> calls(moves).size() >= 3);
      assertThat(calls(moves))
          .containsExactlyInAnyOrder(ProcessGroup.NAME + " leader" + addresses, observer, observer);
      String address = " " + ProcessGroup.NAME + " 127.0.0.1 " + from;
      String switched = "+switch-master" + address + " 127.0.0.1 " + to;
      until("all supervisors ran the notification script", () -> count(warnings, switched) >= 3);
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
