package io.sentinelha.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.roster.ClusterMember;
import io.sentinelha.quorum.roster.ClusterMessage;
import io.sentinelha.quorum.roster.Envelope;
import io.sentinelha.quorum.roster.NodeName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EnvelopeTransportTest {

  private static final NodeName SELF = NodeName.parse("a@10.0.0.1");
  private static final NodeName MEMBER = NodeName.parse("b@10.0.0.1");
  private static final NodeName REMOVED = NodeName.parse("c@10.0.0.1");
  private static final Envelope LETTER =
      new Envelope("c", new ClusterMember(SELF, "1"), new ClusterMessage.Probe());

  private final List<byte[]> sent = new ArrayList<>();
  private final List<NodeName> hungUp = new ArrayList<>();
  private final EnvelopeTransport post =
      new EnvelopeTransport((to, message) -> sent.add(message), hungUp::add);

  @Test
  void anIdleNodeIsDisconnected() {
    post.send(REMOVED, LETTER, 0);
    for (long now = 0; now < 3 * EnvelopeTransport.IDLE_MILLIS; now += 1_000) {
      post.send(MEMBER, LETTER, now);
      post.dropIdle(now);
    }

    assertThat(hungUp).containsExactly(REMOVED);
  }

  @Test
  void anEnvelopeThatNamesAnotherSenderIsIgnored() {
    post.send(MEMBER, LETTER, 0);

    assertThat(EnvelopeTransport.read(SELF, sent.get(0))).contains(LETTER);
    assertThat(EnvelopeTransport.read(MEMBER, sent.get(0))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "null", "{", "[]", "{}", "{\"cluster\":\"c\",\"message\":{\"is\":\"later\"}}"})
  void aMalformedMessageIsIgnored(String message) {
    assertThat(EnvelopeTransport.read(SELF, message.getBytes(StandardCharsets.UTF_8))).isEmpty();
  }
}
