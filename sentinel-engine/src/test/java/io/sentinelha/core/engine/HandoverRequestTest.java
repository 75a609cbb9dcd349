package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HandoverRequestTest {

  private static final String TEXT = "handover,1,0123456789abcdef0123456789abcdef01234567,orders";

  @Test
  void parsesSupervisorAndMasterName() {
    assertThat(HandoverRequest.parse(TEXT))
        .contains(new HandoverRequest("0123456789abcdef0123456789abcdef01234567", "orders"));
  }

  @Test
  void itIsNoHello() {
    assertThat(HelloMessage.parse(TEXT)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "handover", "handover,1,", "handover,1,abc", "handover,2,abc,orders", "a,b"})
  void rejectsOtherPayloads(String text) {
    assertThat(HandoverRequest.parse(text)).isEmpty();
  }
}
