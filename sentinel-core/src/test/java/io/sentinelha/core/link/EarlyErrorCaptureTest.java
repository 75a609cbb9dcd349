package io.sentinelha.core.link;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

final class EarlyErrorCaptureTest {

  /** Redis' refusal in protected mode has a thousand bytes. */
  @Test
  void anErrorMayComeInPieces() {
    assertThat(objection("-DENIED protected", " mode, because", " of this\r\n"))
        .isEqualTo("DENIED protected");
  }

  @Test
  void aLaterValidReplyClearsTheError() {
    assertThat(objection("-ERR no such", " command\r\n+PONG\r\n")).isEmpty();
    assertThat(objection("-ERR no such command\r\n", "+PONG\r\n")).isEmpty();
  }

  private static String objection(String... pieces) {
    EarlyErrorCapture words = new EarlyErrorCapture();
    EmbeddedChannel channel = new EmbeddedChannel(words);
    for (String piece : pieces) {
      channel.writeInbound(Unpooled.copiedBuffer(piece, US_ASCII));
    }
    channel.finishAndReleaseAll();
    return words.error();
  }
}
