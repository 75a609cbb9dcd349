package io.sentinelha.cli.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.JsonReplies;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

final class ReplicationWaitTest {

  private static GroupStatus group(String states) {
    ObjectNode group = JsonNodeFactory.instance.objectNode();
    ArrayNode nodes = group.putArray("nodes");
    for (String node : states.split(" ")) {
      nodes.addObject().put("address", node.split("=")[0]).put("state", node.split("=")[1]);
    }
    return JsonReplies.read(group.toString(), GroupStatus.class, "the supervisor");
  }

  @ParameterizedTest
  @CsvSource({
    "b=ok old=ok, ''",
    "b=ok renamed=ok, ''",
    "b=ok renamed=down, old",
    "b=ok old=down new=ok, old",
    "b=ok, old"
  })
  void aFormerMasterMayReplicateUnderAnotherAddress(String now, String missing) {
    assertThat(String.join(" ", ReplicationWait.unlinked(group("old=ok b=ok"), group(now))))
        .isEqualTo(missing);
  }
}
