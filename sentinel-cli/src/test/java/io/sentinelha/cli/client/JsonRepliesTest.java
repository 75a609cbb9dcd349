package io.sentinelha.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JsonRepliesTest {

  @Test
  void keysThatAnOlderSupervisorOmitsAreEmptyAndUnknownOnesAreKept() {
    String reply =
        """
        {"zone":null,"later":1,"masters":[{"name":"orders","settings":{"quorum":2},"nodes":[
          {"address":"10.0.0.1:6379","lagBytes":null},{"address":"10.0.0.2:6379","lagBytes":7}]}]}
        """;

    SupervisorStatus status = JsonReplies.read(reply, SupervisorStatus.class, "host:26379");

    GroupStatus group = status.onlyGroup();
    assertThat(status.zone()).isEmpty();
    assertThat(status.json().has("later")).isTrue();
    assertThat(group.setting("quorum")).isEqualTo("2");
    assertThat(group.proxies()).isEmpty();
    assertThat(group.health().writable()).isFalse();
    assertThat(group.nodes())
        .extracting(GroupStatus.Node::lagBytes)
        .containsExactly(Optional.empty(), Optional.of(7L));
  }

  @Test
  void aValueOfAnotherTypeIsEmpty() {
    String reply =
        "{\"zone\":{},\"timeMillis\":\"now\",\"masters\":[{\"voters\":[],\"health\":{\"writable\":{}}}]}";

    SupervisorStatus status = JsonReplies.read(reply, SupervisorStatus.class, "host:26379");

    assertThat(status.zone()).isEmpty();
    assertThat(status.timeMillis()).isZero();
    assertThat(status.onlyGroup().voters()).isZero();
    assertThat(status.onlyGroup().health().writable()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[[],{},[{\"a\":[]}]]",
        "{\"z\":{\"b\":null,\"a\":[true,false]},\"y\":\"é\\n\",\"x\":\"1\"}",
        "[0,-1,0.5,9223372036854775807,18446744073709551615]"
      })
  void aReplyKeepsItsValuesTypesAndOrder(String json) {
    assertThat(JsonReplies.tree(json, "host:26379")).hasToString(json);
  }

  @ParameterizedTest
  @ValueSource(strings = {"OK", "{", "[1,", "{\"a\":", "{\"a\":1]", "}", "[\"a"})
  void anInvalidReplyNamesItsSender(String json) {
    assertThatThrownBy(() -> JsonReplies.tree(json, "host:26379"))
        .isInstanceOf(CommandFailedException.class)
        .hasMessageContaining("host:26379 replied with invalid JSON");
  }
}
