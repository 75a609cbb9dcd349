package io.sentinelha.server.memory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;

/** A client that reads replies of any size completely, but keeps only their beginning. */
final class SummaryClient implements AutoCloseable {

  private static final int KEPT_CHARS = 16 << 10;

  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;

  SummaryClient(int port) throws IOException {
    this(port, 64 << 10);
  }

  SummaryClient(int port, int bufferBytes) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(300_000);
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream(), bufferBytes);
    out = new BufferedOutputStream(socket.getOutputStream(), bufferBytes);
  }

  String call(String line) throws IOException {
    return call(List.of(line.split(" ")));
  }

  String call(List<String> words) throws IOException {
    try {
      send(words);
      out.flush();
    } catch (IOException closedEarly) {
      return read(); // A request that does not fit is refused before it has arrived.
    }
    return read();
  }

  void send(List<String> words) throws IOException {
    out.write(("*" + words.size() + "\r\n").getBytes(ISO_8859_1));
    for (String word : words) {
      out.write(("$" + word.length() + "\r\n" + word + "\r\n").getBytes(ISO_8859_1));
    }
  }

  void flush() throws IOException {
    out.flush();
  }

  String receive() throws IOException {
    out.flush();
    return read();
  }

  /** One line per value. A short bulk string appears as its content, a long one as its header. */
  private String read() throws IOException {
    StringBuilder summary = new StringBuilder();
    for (long left = 1; left > 0; left--) {
      String line = line();
      if (line.startsWith("*")) {
        left += Math.max(0, Long.parseLong(line.substring(1)));
      } else if (line.startsWith("$") && !line.equals("$-1")) {
        int length = Integer.parseInt(line.substring(1));
        if (summary.length() + length < KEPT_CHARS) {
          line = new String(in.readNBytes(length), ISO_8859_1);
        } else {
          in.skipNBytes(length);
        }
        if (!line().isEmpty()) {
          throw new IOException("a bulk string is longer than announced");
        }
      }
      if (summary.length() < KEPT_CHARS) {
        summary.append(line).append('\n');
      }
    }
    return summary.toString().strip();
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the reply is incomplete");
      }
      line.append((char) next);
    }
    return line.substring(0, line.length() - 1);
  }

  String info(String field) throws IOException {
    return call("INFO")
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .findFirst()
        .orElseThrow()
        .substring(field.length() + 1);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
