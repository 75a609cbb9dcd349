package io.sentinelha.proxy.link;

import static io.sentinelha.testkit.RawClient.encode;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplicationStreamTest {

  private static final String CHANNEL = "__sentinel__:hello";
  private static final String RENAMED = "__sentinel__:hell_";
  private static final String HELLO = encode("PUBLISH", CHANNEL, "10.0.0.1,26379");
  private static final String MARK = "0123456789".repeat(4);

  /** Hellos on this channel, among commands that only resemble one. */
  private static String commands(String channel) {
    return String.join(
        "",
        encode("SELECT", "0"),
        encode("PUBLISH", channel, "first"),
        encode("SET", CHANNEL, CHANNEL),
        encode("SET", "key", HELLO),
        encode("HINCRBY", CHANNEL, "1"),
        encode("PUBLISH", "news", CHANNEL),
        encode("PUBLISH", "__sentinel__:Hello", ""),
        encode("PUBLISH", "x_sentinel__:hello", ""),
        encode("PUBLISH", CHANNEL + "2", HELLO),
        encode("SPUBLISH", CHANNEL, ""),
        "\n*0\r\n",
        encode("MULTI"),
        encode("publish", channel, CHANNEL),
        encode("EXEC"));
  }

  private static ReplicationStream stream(boolean hasSnapshot) {
    return new ReplicationStream(hasSnapshot, () -> 16);
  }

  private static String relay(ReplicationStream stream, List<String> chunks) {
    StringBuilder relayed = new StringBuilder();
    for (String chunk : chunks) {
      // The reply to PSYNC may have been read from the same buffer.
      ByteBuf data = Unpooled.wrappedBuffer(("+\n" + chunk).getBytes(ISO_8859_1)).skipBytes(2);
      stream.process(data);
      relayed.append(data.toString(ISO_8859_1));
    }
    return relayed.toString();
  }

  private static void assertAtEverySplit(boolean hasSnapshot, String sent, String expected) {
    for (int at = 0; at <= sent.length(); at++) {
      List<String> halves = List.of(sent.substring(0, at), sent.substring(at));
      assertThat(relay(stream(hasSnapshot), halves)).as("split at %d", at).isEqualTo(expected);
    }
    assertThat(relay(stream(hasSnapshot), List.of(sent.split("")))).isEqualTo(expected);
  }

  @Test
  void renamesOnlyTheChannelOfHellos() {
    assertAtEverySplit(false, commands(CHANNEL), commands(RENAMED));
  }

  @Test
  void leavesASnapshotWithALengthAlone() {
    String snapshot = "\n\n$" + (HELLO.length() + 1) + "\r\n" + HELLO + "\u00ff";

    assertAtEverySplit(true, snapshot + commands(CHANNEL), snapshot + commands(RENAMED));
  }

  @Test
  void leavesASnapshotWithAMarkAlone() {
    String snapshot = "\n$EOF:" + MARK + "\r\n" + MARK.substring(1) + HELLO + MARK;

    for (int at = 0; at <= snapshot.length(); at++) {
      List<String> chunks =
          List.of(snapshot.substring(0, at), snapshot.substring(at), commands(CHANNEL));
      assertThat(relay(stream(true), chunks))
          .as("split at %d", at)
          .isEqualTo(snapshot + commands(RENAMED));
    }
    assertThat(relay(stream(true), List.of((snapshot + HELLO).split(""))))
        .isEqualTo(snapshot + HELLO.replace(CHANNEL, RENAMED));
  }

  @Test
  void quotesTheSourcesErrorButNoData() {
    assertThatThrownBy(() -> relay(stream(true), List.of("-ERR cannot fork\r\n")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("-ERR cannot fork");
    for (String sent :
        List.of("hunter2\r\n", "*hunter2\r\n", "*1\r\n$hunter2\r\n", "*1\r\n$-1\r\n")) {
      assertThatThrownBy(() -> relay(stream(false), List.of(sent)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage("its stream is not in the protocol of Redis");
    }
  }

  @Test
  void stopsOnlyAtTheSelectOfAMissingDatabase() {
    String harmless = encode("SELECT", "15") + encode("UNLINK", "20") + encode("DEL", "20");
    assertAtEverySplit(false, harmless, harmless);

    String sent = harmless + encode("select", "16").stripTrailing();
    for (int at = 0; at <= sent.length(); at++) {
      List<String> halves = List.of(sent.substring(0, at), sent.substring(at));
      assertThatThrownBy(() -> relay(stream(false), halves)).hasMessageContaining("database 16,");
    }
  }
}
