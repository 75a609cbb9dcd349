package io.sentinelha.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.SlowWrite;
import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterFileWriterTest {

  private static final String NAME = "sentinel.conf.cluster.json";

  @Test
  void closeWaitsForASlowWrite(@TempDir Path directory) throws Exception {
    Path config = Files.writeString(directory.resolve("sentinel.conf"), "port 26379\n");
    try (InputStream sample = getClass().getResourceAsStream("fba73d48/" + NAME)) {
      Files.copy(Objects.requireNonNull(sample), directory.resolve(NAME));
    }
    ConfigFile opened = ConfigFile.open(ConfigSource.of(config.toString()), () -> "a".repeat(40));
    ClusterFile file = new ClusterFile(opened.cluster());
    var state = file.read().orElseThrow();
    Files.delete(directory.resolve(NAME));
    SlowWrite write = new SlowWrite();
    ClusterFileWriter writer = new ClusterFileWriter(file, (version, error) -> write.block());
    writer.start();
    writer.save(1, state);

    write.assertAwaitedBy(writer::close);

    assertThat(file.read()).contains(state);
  }
}
