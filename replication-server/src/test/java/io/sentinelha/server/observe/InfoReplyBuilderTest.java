package io.sentinelha.server.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.BufferPool;
import io.sentinelha.resp.ReplyBuffer;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class InfoReplyBuilderTest {

  @Test
  void allIncludesTheModulesSection() {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    ReplyBuffer reply = new ReplyBuffer(sent::write, new BufferPool(10 << 20));

    new InfoReplyBuilder().write(List.of("all"), reply);
    reply.drain();

    assertThat(sent.toString(UTF_8)).contains("# CPU\r\n\r\n# Modules\r\n\r\n# Commandstats\r\n");
  }

  @Test
  void successiveRepliesOfAnyLengthAreEncodedInBothProtocols() {
    Random random = new Random(1);
    AtomicLong mutable = new AtomicLong();
    List<Object> values = List.of(0, 0L, Long.MIN_VALUE, "", "Zürich", mutable);
    StringBuilder expected = new StringBuilder();
    InfoReplyBuilder info = new InfoReplyBuilder();
    info.add(
        "Server",
        line -> {
          for (int left = random.nextInt(40); left > 0; left--) {
            String field = "field" + random.nextInt(2);
            Object value = values.get(random.nextInt(values.size()));
            line.accept(field, value);
            expected.append(field + ":" + value + "\r\n");
          }
        });

    while (mutable.incrementAndGet() < 200) {
      expected.setLength(0);
      ByteArrayOutputStream sent = new ByteArrayOutputStream();
      ReplyBuffer reply = new ReplyBuffer(sent::write, new BufferPool(10 << 20));
      reply.protocol(2 + random.nextInt(2));
      info.write(List.of("cpu", "server"), reply);
      reply.drain();

      String text = (reply.isResp3() ? "txt:" : "") + "# Server\r\n" + expected + "\r\n# CPU\r\n";
      String header = (reply.isResp3() ? "=" : "$") + text.getBytes(UTF_8).length;
      assertThat(sent.toString(UTF_8)).isEqualTo(header + "\r\n" + text + "\r\n");
    }
  }
}
