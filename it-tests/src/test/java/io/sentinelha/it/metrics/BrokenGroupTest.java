package io.sentinelha.it.metrics;

import static io.sentinelha.it.metrics.OperatorConsole.CRITICAL;
import static io.sentinelha.it.metrics.OperatorConsole.WARNING;
import static io.sentinelha.it.metrics.OperatorConsole.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sentinelha.it.metrics.GroupFault.Harm;
import io.sentinelha.it.metrics.GroupFault.Remedy;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** For each fault of a real group, status and the alerts are right, and the remedy works. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SharesCores
final class BrokenGroupTest {

  private Path directory;

  /** Empty after a failed case, so that the next one starts a new group. */
  private Optional<BreakableGroup> healthy = Optional.empty();

  @BeforeAll
  void useDirectory(@TempDir Path shared) {
    directory = shared;
  }

  @AfterAll
  void stop() {
    healthy.ifPresent(BreakableGroup::close);
  }

  @ParameterizedTest
  @EnumSource
  void theCauseComesFirstItsAlertFiresAndItsRemedyEndsIt(GroupFault fault) throws Exception {
    BreakableGroup group = takeGroup();
    try {
      fault.inject(group);
      check(fault, group);

      group.repair();
      group.console.awaitAllClear();
      healthy = Optional.of(group);
    } finally {
      if (healthy.isEmpty()) {
        group.close();
      }
    }
  }

  private static void check(GroupFault fault, BreakableGroup group) throws IOException {
    String severity = fault.harm == Harm.DEGRADED ? WARNING : CRITICAL;
    JsonNode cause = group.console.awaitCause(severity, fault.code, fault.text);
    eventually(() -> assertThat(group.acceptsWrites()).isEqualTo(fault.harm != Harm.WRITES_FAIL));
    group.console.awaitAlert(severity, fault.alert);

    assertThat(cause.hasNonNull("command"))
        .as("%s", cause)
        .isEqualTo(fault.remedy == Remedy.COMMAND);
    if (fault.remedy == Remedy.COMMAND) {
      group.console.applyRemedy(cause);
      eventually(() -> assertThat(group.acceptsWrites()).as("writes after the remedy").isTrue());
    }
  }

  private BreakableGroup takeGroup() throws IOException {
    Optional<BreakableGroup> last = healthy;
    healthy = Optional.empty();
    return last.isPresent()
        ? last.get()
        : new BreakableGroup(Files.createTempDirectory(directory, "group"));
  }
}
