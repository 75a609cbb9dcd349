package io.sentinelha.server.replication.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.RequestEncoder;
import org.jspecify.annotations.Nullable;

/** Encodes and sends a replica's commands to its master. */
public final class MasterLinkOutput {

  private final RequestEncoder encoder = new RequestEncoder();
  private @Nullable MasterTransport wire;

  /** Sets the connection. Output before that is dropped. */
  public void to(MasterTransport connection) {
    wire = connection;
  }

  /** Sends a command as an array of bulk strings. */
  public void send(String... arguments) {
    encoder.clear();
    encoder.array(arguments.length);
    for (String argument : arguments) {
      encoder.bulk(ByteText.toBytes(argument));
    }
    write(encoder.array(), encoder.length());
  }

  public void raw(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    write(bytes, bytes.length);
  }

  private void write(byte[] bytes, int length) {
    if (wire != null) {
      wire.write(bytes, 0, length);
    }
  }
}
