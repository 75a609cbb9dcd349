package io.sentinelha.it.checker.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Product;
import io.sentinelha.it.checker.SeededCheck.RunSettings;
import io.sentinelha.it.checker.SeededCheck.SeedReport;
import io.sentinelha.testkit.Soak;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Runs the check of commands. It does not share cores, because the commands have timeouts of their
 * own. No accident of CI's seeds depends on timing.
 */
final class CommandCheckTest {

  private static final List<Long> CI_SEEDS = List.of(108L, 124L);
  private static final int SOAK_SEEDS = 100;
  private static final int PARALLEL = 2;

  @Test
  void whatACommandReportsSurvivesARestartOfEverything(TestReporter reporter) throws Exception {
    List<Long> seeds =
        Soak.choose(CI_SEEDS, LongStream.rangeClosed(1, SOAK_SEEDS).boxed().toList());
    var settings =
        new RunSettings(
            Path.of(Product.launcher()), false, Optional.empty(), reporter::publishEntry);

    List<SeedReport> failures = new CommandCheck().run(seeds, PARALLEL, settings);

    assertThat(failures).extracting(SeedReport::text).isEmpty();
  }
}
