package io.sentinelha.server.replication.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.Encoder;
import org.jspecify.annotations.Nullable;

/** Encodes and sends a replica's commands to its master. */
public final class LinkOutput {

  private final Encoder encoder = new Encoder();
  private @Nullable MasterWire wire;

  /** Sets the connection. Output before that is dropped. */
  public void to(MasterWire connection) {
    wire = connection;
  }

  /** Sends a command as an array of bulk strings. */
  public void send(String... words) {
    encoder.clear();
    encoder.array(words.length);
    for (String word : words) {
      encoder.bulk(ByteText.toBytes(word));
    }
    write(encoder.array(), encoder.length());
  }

  public void raw(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    write(bytes, bytes.length);
  }

  private void write(byte[] bytes, int length) {
    MasterWire to = wire;
    if (to != null) {
      to.write(bytes, 0, length);
    }
  }
}
