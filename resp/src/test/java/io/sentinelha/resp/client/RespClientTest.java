package io.sentinelha.resp.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RespClientTest {

  @ParameterizedTest
  @ValueSource(ints = {3, 1_000, Integer.MAX_VALUE})
  void readsPipelinedRepliesOfAnySizeInPiecesOfAnySize(int piece) throws IOException {
    List<String> replies = List.of("a", "bcd".repeat(50_000), "", "ef".repeat(8_190), "g");
    StringBuilder stream = new StringBuilder();
    replies.forEach(reply -> stream.append("$" + reply.length() + "\r\n" + reply + "\r\n"));

    try (RespClient client = new RespClient(receiving(stream.toString(), piece))) {
      for (String reply : replies) {
        assertThat(RespClient.text(client.receive(60_000))).isEqualTo(reply);
      }
    }
  }

  private static Socket receiving(String text, int piece) {
    return new Socket() {
      @Override
      public InputStream getInputStream() {
        return new ByteArrayInputStream(text.getBytes(US_ASCII)) {
          @Override
          public synchronized int read(byte[] into, int offset, int length) {
            return super.read(into, offset, Math.min(length, piece));
          }
        };
      }
    };
  }
}
