package io.sentinelha.bench.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes numbered values over one pipelined connection, as fast as the server accepts them. */
final class PipelinedWriter implements AutoCloseable {
  /** Requests per batch; two batches are in flight. */
  private static final int BATCH = 100;

  /** The write command. The # characters are replaced with the digits of the value's number. */
  enum Shape {
    STRINGS("SET key:#########"),
    SMALL_HASHES("HSET key:######## f#"),
    LARGE_HASHES("HSET key:#### f#####");

    private final String words;

    Shape(String words) {
      this.words = words;
    }
  }

  private final Socket socket;
  private final OutputStream out;
  private final byte[] head;
  private final int[] digits;
  private final Map<Integer, byte[]> values = new HashMap<>();
  private final byte[] replies = new byte[4096];
  private int unanswered;
  private int unsent;

  /** Sets {@code count} keys of 10 digits, which {@link SteadyWriter} can then overwrite. */
  static void fill(int port, int count, int valueBytes) throws IOException {
    try (PipelinedWriter writes = new PipelinedWriter(port, "SET ##########")) {
      for (int i = 0; i < count; i++) {
        writes.write(i, valueBytes);
      }
    }
  }

  PipelinedWriter(int port, Shape shape) throws IOException {
    this(port, shape.words);
  }

  private PipelinedWriter(int port, String template) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
    List<String> words = List.of(template.split(" "));
    String text =
        "*"
            + (words.size() + 1)
            + "\r\n"
            + words.stream().map(PipelinedWriter::bulk).collect(Collectors.joining());
    head = text.getBytes(US_ASCII);
    digits = IntStream.range(0, text.length()).filter(at -> text.charAt(at) == '#').toArray();
  }

  private static String bulk(String word) {
    return "$" + word.length() + "\r\n" + word + "\r\n";
  }

  void write(int number, int length) throws IOException {
    for (int i = digits.length - 1, rest = number; i >= 0; i--, rest /= 10) {
      head[digits[i]] = (byte) ('0' + rest % 10);
    }
    out.write(head);
    out.write(values.computeIfAbsent(length, size -> bulk("v".repeat(size)).getBytes(US_ASCII)));
    unanswered++;
    if (++unsent == BATCH) {
      awaitAllBut(BATCH);
    }
  }

  private void awaitAllBut(int requests) throws IOException {
    out.flush();
    unsent = 0;
    while (unanswered > requests) {
      int count = socket.getInputStream().read(replies);
      if (count < 0) {
        throw new IOException("the server has closed the connection");
      }
      for (int i = 0; i < count; i++) {
        if (replies[i] == '-') {
          throw new IOException(
              "a write was refused: " + new String(replies, i, Math.min(100, count - i), US_ASCII));
        }
        unanswered -= replies[i] == '\n' ? 1 : 0;
      }
    }
  }

  @Override
  public void close() throws IOException {
    try (socket) {
      awaitAllBut(0);
    }
  }
}
