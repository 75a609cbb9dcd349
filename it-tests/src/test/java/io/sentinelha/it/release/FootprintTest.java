package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The footprint benchmark still works with the current command line. */
@SharesCores
final class FootprintTest {

  @Test
  void everyRowOfItsTableIsPrinted() throws IOException {
    String table =
        CheckedCommand.run(
            CheckedCommand.ROOT,
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            "io.sentinelha.bench.Main",
            "footprint",
            "--rounds=1",
            "--idle=1",
            "--lookups=500",
            "--launcher=" + Product.launcher());

    assertThat(table)
        .contains(
            "first answer, ms",
            "masters, ms",
            "status, ms",
            "resident, MiB",
            "lookups/s, pipeline 16");
  }
}
