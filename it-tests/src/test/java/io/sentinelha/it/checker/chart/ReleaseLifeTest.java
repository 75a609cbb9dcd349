package io.sentinelha.it.checker.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Product;
import io.sentinelha.it.checker.SeededCheck.RunSettings;
import io.sentinelha.it.checker.SeededCheck.SeedReport;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.Soak;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

@SharesCores
final class ReleaseLifeTest {

  private static final long CI_SEED = 11;
  private static final int SOAK_SEEDS = 50;

  @Test
  void aReleaseComesBackWithEveryWriteThatAVolumeHas(TestReporter reporter) throws Exception {
    List<Long> seeds =
        Soak.choose(List.of(CI_SEED), LongStream.rangeClosed(1, SOAK_SEEDS).boxed().toList());
    var settings =
        new RunSettings(
            Path.of(Product.launcher()), false, Optional.empty(), reporter::publishEntry);

    assertThat(new ReleaseLifeCheck().run(seeds, 2, settings))
        .extracting(SeedReport::text)
        .isEmpty();
  }
}
