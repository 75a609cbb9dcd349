package io.sentinelha.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;

/** Feeds a {@link RequestReader} in pieces, as a network would. */
final class Requests {

  private static final int MAX_BULK = 1 << 20;

  private Requests() {}

  /** Returns the arguments of each request. A protocol error ends the list, as its message. */
  static List<List<String>> read(byte[] stream, IntSupplier pieceSize, boolean authenticated) {
    RequestReader reader = new RequestReader();
    List<List<String>> found = new ArrayList<>();
    int consumed = 0;
    try {
      for (int arrived = 0; arrived < stream.length; ) {
        arrived = Math.min(stream.length, arrived + pieceSize.getAsInt());
        // An exact copy, so that reading beyond the received bytes throws.
        byte[] buffer = Arrays.copyOfRange(stream, consumed, arrived);
        int from = 0;
        int next;
        while ((next = reader.read(buffer, from, buffer.length, MAX_BULK, authenticated)) >= 0) {
          found.add(arguments(reader.args()));
          from = next;
        }
        consumed += from;
      }
    } catch (ProtocolException e) {
      found.add(List.of(String.valueOf(e.getMessage())));
    }
    return found;
  }

  private static List<String> arguments(Args args) {
    List<String> arguments = new ArrayList<>();
    for (int i = 0; i < args.count(); i++) {
      arguments.add(new String(args.bytes(i), ISO_8859_1));
    }
    return arguments;
  }
}
