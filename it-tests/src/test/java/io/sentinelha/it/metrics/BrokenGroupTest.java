package io.sentinelha.it.metrics;

import static io.sentinelha.it.metrics.Dashboard.FAILOVER;
import static io.sentinelha.it.metrics.Dashboard.SUPERVISORS;
import static io.sentinelha.it.metrics.Dashboard.WRITES;
import static io.sentinelha.it.metrics.OperatorConsole.CRITICAL;
import static io.sentinelha.it.metrics.OperatorConsole.WARNING;
import static io.sentinelha.it.metrics.OperatorConsole.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.metrics.GroupFault.Harm;
import io.sentinelha.it.metrics.GroupFault.Remedy;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/**
 * For each fault of a real group, status, the page, the alerts and the dashboard agree, and the
 * remedy works.
 */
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
    group.console.awaitAlert(
        severity,
        fault.alert,
        view -> {
          OperatorConsole.Status status = group.console.status();
          assertThat(view.findings()).contains(severity + " " + fault.code);
          assertTiles(fault, status, view.tiles());
          // A page has one supervisor's view, so it lacks what only a comparison reveals.
          String headline =
              status.supervisors().findValuesAsString("code").contains(fault.code)
                  ? fault.text
                  : "";
          assertThat(PageHeadline.of(status.supervisors(), group.console.directory()))
              .anyMatch(page -> page.tone().equals(severity) && page.text().contains(headline));
        });

    assertThat(cause.hasNonNull("command"))
        .as("%s", cause)
        .isEqualTo(fault.remedy == Remedy.COMMAND);
    if (fault.remedy == Remedy.COMMAND) {
      group.console.applyRemedy(cause);
      eventually(() -> assertThat(group.acceptsWrites()).as("writes after the remedy").isTrue());
    }
  }

  private static void assertTiles(
      GroupFault fault, OperatorConsole.Status status, Map<String, String> tiles) {
    List<String> writable =
        status.supervisors().findValues("health").stream()
            .map(health -> health.path("writable").asString())
            .toList();
    List<String> possible = status.supervisors().findValuesAsString("failoverPossible");
    assertThat(tiles)
        .containsEntry(
            WRITES,
            fault.harm == Harm.WRITES_FAIL || writable.contains("false")
                ? "red: No"
                : "green: Yes");
    assertThat(tiles)
        .containsEntry(
            SUPERVISORS,
            status.supervisors().size() == ProcessGroup.NODES
                ? "green: All up"
                : "orange: Some down");
    String blocked = fault.harm == Harm.DEGRADED ? "orange" : "red";
    assertThat(tiles.get(FAILOVER))
        .startsWith(
            fault.harm == Harm.NO_FAILOVER || possible.contains("false") ? blocked : "green");
  }

  private BreakableGroup takeGroup() throws IOException {
    Optional<BreakableGroup> last = healthy;
    healthy = Optional.empty();
    return last.isPresent()
        ? last.get()
        : new BreakableGroup(Files.createTempDirectory(directory, "group"));
  }
}
