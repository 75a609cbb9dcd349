package io.sentinelha.quorum.roster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeNameTest {

  @ParameterizedTest
  @CsvSource({
    "sup1@10.0.0.1, sup1, 10.0.0.1, 0",
    "sup-2@Sup.Example.ORG, sup-2, sup.example.org, 0",
    "s_3@10.0.0.1:5001, s_3, 10.0.0.1, 5001",
    "s@::1, s, ::1, 0",
    "s@[fe80::1%eth0]:4371, s, fe80::1%eth0, 4371",
    "s@[::1], s, ::1, 0",
  })
  void parsesValidNames(String text, String name, String host, int port) {
    assertThat(NodeName.parse(text)).isEqualTo(new NodeName(name, host, port));
  }

  @ParameterizedTest
  @ValueSource(strings = {"s@10.0.0.1", "s@a.b:7", "s@::1", "s@[::1]:7"})
  void readsWhatItWrites(String text) {
    assertThat(NodeName.parse(text)).hasToString(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "sup1",
        "@10.0.0.1",
        "sup1@",
        "sup 1@10.0.0.1",
        "süp@10.0.0.1",
        "sup1@localhost",
        "s@a.b:",
        "s@a.b:0",
        "s@a.b:65536",
        "s@a.b:x",
        "s@[::1",
        "s@[::1]5",
        "s@a.b/c",
        "a@b@c.d",
      })
  void rejectsInvalidNames(String text) {
    assertThatThrownBy(() -> NodeName.parse(text)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void takesTheHostOfTheNodeThatIsAskedWhenNoneIsGiven() {
    assertThat(NodeName.parse("s2", "10.0.0.1")).hasToString("s2@10.0.0.1");
    assertThat(NodeName.parse("s2@10.0.0.2", "10.0.0.1")).hasToString("s2@10.0.0.2");
  }
}
