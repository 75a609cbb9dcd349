package io.sentinelha.core.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Manual and static discovery, which use no network. */
final class NodeFinderTest {

  private static List<NodeName> find(Discovery discovery) throws IOException {
    try (NodeFinder finder = NodeFinder.of(ClusterSettingsFixture.node("s1@10.0.0.1", discovery))) {
      finder.register();
      return finder.find();
    }
  }

  @Test
  void manualFindsNoNodes() throws IOException {
    assertThat(find(new Discovery.Manual())).isEmpty();
  }

  @Test
  void anEmptyListFindsNoNodes() throws IOException {
    assertThat(find(new Discovery.Static(List.of()))).isEmpty();
  }

  @Test
  void aListIsFoundAsItIs() throws IOException {
    NodeName first = NodeName.parse("s1@10.0.0.1");
    NodeName second = NodeName.parse("s2@10.0.0.2");
    assertThat(find(new Discovery.Static(List.of(second, first, second))))
        .containsExactly(first, second);
  }
}
