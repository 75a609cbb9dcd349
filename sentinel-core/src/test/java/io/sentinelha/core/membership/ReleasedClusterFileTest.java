package io.sentinelha.core.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.quorum.roster.ClusterMember;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.Roster;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster file that a supervisor of release fba73d48 wrote. */
final class ReleasedClusterFileTest {

  private static final String NAME = "sentinel.conf.cluster.json";
  private static final String ID = "a4bffd5a818b300e594bceb4b71ceeef29af28be";

  @Test
  void itOpensWithItsMembersAndSharedSettings(@TempDir Path directory) throws Exception {
    Path config = Files.writeString(directory.resolve("sentinel.conf"), "port 26379\n");
    try (InputStream released = getClass().getResourceAsStream("fba73d48/" + NAME)) {
      Files.copy(Objects.requireNonNull(released), directory.resolve(NAME));
    }
    ConfigFile file = ConfigFile.open(ConfigSource.of(config.toString()), () -> ID);

    Roster roster = new ClusterFile(file.cluster()).read().orElseThrow().ledger().roster();

    assertThat(roster.members())
        .containsExactly(new ClusterMember(NodeName.parse("sup1@127.0.0.1"), ID));
    assertThat(roster.shared())
        .containsEntry("mymaster", "127.0.0.1 27880")
        .containsEntry("mymaster\nwrite-safety", "lossless");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{",
        "{\"format\":{}}",
        "{\"format\":\"sentinel-ha-cluster\",\"version\":[]}",
        "{\"format\":\"sentinel-ha-cluster\",\"version\":1}",
        "{\"format\":\"sentinel-ha-cluster\",\"version\":1,\"state\":null}",
        "{\"format\":\"sentinel-ha-cluster\",\"version\":1,\"state\":{}}"
      })
  void aDamagedFileIsRefusedWithARemedy(String content, @TempDir Path directory) throws Exception {
    Path config = Files.writeString(directory.resolve("sentinel.conf"), "port 26379\n");
    Files.writeString(directory.resolve(NAME), content);
    ConfigFile file = ConfigFile.open(ConfigSource.of(config.toString()), () -> ID);

    assertThatIOException()
        .isThrownBy(new ClusterFile(file.cluster())::read)
        .withMessageContainingAll("is damaged", "restore it");
  }
}
