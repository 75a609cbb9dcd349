package io.sentinelha.server.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.BufferPool;
import io.sentinelha.resp.ReplyBuffer;
import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class InfoTextTest {

  /** Few names and values, so that lines often repeat, move and return after a shorter reply. */
  @Test
  void aReplyNeverDependsOnEarlierReplies() {
    Random random = new Random(1);
    InfoText text = new InfoText();
    for (int round = 0; round < 20_000; round++) {
      text.clear();
      StringBuilder expected = new StringBuilder();
      for (int lines = random.nextInt(6); lines > 0; lines--) {
        String field = random.nextBoolean() ? "a" : "b";
        long value = random.nextBoolean() ? 0 : 10;
        switch (random.nextInt(5)) {
          case 0 -> {
            text.beginSection(field);
            expected.append(expected.isEmpty() ? "# " : "\r\n# ").append(field);
          }
          case 1 -> {
            text.accept(field, value);
            expected.append(field + ":" + value);
          }
          case 2 -> {
            text.accept(field, value, Long::toHexString);
            expected.append(field + ":" + Long.toHexString(value));
          }
          case 3 -> {
            text.constants(field + ":" + value + "\nc:1\n");
            expected.append(field + ":" + value + "\r\nc:1");
          }
          default -> {
            text.accept(field, "é" + value);
            expected.append(field + ":é" + value);
          }
        }
        expected.append("\r\n");
      }

      assertThat(bulkContent(text)).isEqualTo(expected + "\r\n");
    }
  }

  private static String bulkContent(InfoText text) {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    ReplyBuffer reply = new ReplyBuffer(sent::write, new BufferPool(10 << 20));
    text.writeTo(reply);
    reply.drain();
    return sent.toString(UTF_8).split("\r\n", 2)[1];
  }
}
