package io.sentinelha.it.checker.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Product;
import io.sentinelha.it.checker.SeededCheck.RunSettings;
import io.sentinelha.it.checker.SeededCheck.SeedReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Runs the check of standbys. It does not share cores, because the commands have their own
 * timeouts.
 */
final class StandbyCheckTest {

  private static final List<Long> SEEDS = List.of(7L, 43L);

  @Test
  void aStandbyIsATrueCopyAndDoesNotHarmItsSource(TestReporter reporter) throws Exception {
    var settings =
        new RunSettings(
            Path.of(Product.launcher()), false, Optional.empty(), reporter::publishEntry);

    List<SeedReport> failures = new StandbyCheck().run(SEEDS, SEEDS.size(), settings);

    assertThat(failures).extracting(SeedReport::text).isEmpty();
  }
}
