package io.sentinelha.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;

/**
 * A blocking RESP client that shows requests and replies as their bytes, one character per byte. It
 * shares no code with the product.
 */
public final class RawClient implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int SUMMARY_CHARS = 16 << 10;

  /** An unknown command. Its error reply comes in any state, and marks the end of earlier ones. */
  private static final String MARK = "mark-0123456789";

  private static final String MARK_REPLY =
      "-ERR unknown command '" + MARK + "', with args beginning with: \r\n";

  private final Socket socket = new Socket();
  private final InputStream in;
  private final OutputStream out;

  /** Connects to a server of this machine. */
  public RawClient(int port) throws IOException {
    this(port, PATIENCE);
  }

  public RawClient(int port, Duration patience) throws IOException {
    this(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), patience);
  }

  public RawClient(InetSocketAddress address) throws IOException {
    this(address, PATIENCE);
  }

  RawClient(InetSocketAddress address, Duration patience) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) patience.toMillis());
    socket.connect(address, (int) patience.toMillis());
    in = new BufferedInputStream(socket.getInputStream());
    out = new BufferedOutputStream(socket.getOutputStream());
  }

  public Socket socket() {
    return socket;
  }

  public static String encode(String... words) {
    StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      request.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return request.toString();
  }

  /** Adds a command to a pipeline, which is sent before the next reply is read. */
  public RawClient queue(List<String> words) throws IOException {
    out.write(encode(words.toArray(String[]::new)).getBytes(ISO_8859_1));
    return this;
  }

  public RawClient send(String... words) throws IOException {
    return sendRaw(encode(words));
  }

  public RawClient sendRaw(String bytes) throws IOException {
    out.write(bytes.getBytes(ISO_8859_1));
    return flush();
  }

  public RawClient flush() throws IOException {
    out.flush();
    return this;
  }

  /** Sends one command and returns its reply. */
  public String call(String... words) throws IOException {
    return send(words).receive();
  }

  /** Sends an inline request, and returns all replies to it. */
  public String callInline(String line) throws IOException {
    String replies = sendRaw(line + "\r\n" + MARK + "\r\n").takeUntil(MARK_REPLY);
    return replies.endsWith(MARK_REPLY)
        ? replies.substring(0, replies.length() - MARK_REPLY.length())
        : replies;
  }

  /** The next reply. */
  public String receive() throws IOException {
    return flush().read(false);
  }

  /**
   * The beginning of the next reply, which may have any size: one line per value. A short bulk
   * string appears as its content, a long one as its header.
   */
  public String receiveSummary() throws IOException {
    return flush().read(true);
  }

  public String summarize(String line) throws IOException {
    return summarize(List.of(line.split(" ")));
  }

  /** Sends one command and returns the {@link #receiveSummary summary} of its reply. */
  public String summarize(List<String> words) throws IOException {
    try {
      queue(words).flush();
    } catch (IOException closedEarly) {
      return read(true); // A request that does not fit is refused before it has arrived.
    }
    return read(true);
  }

  private String read(boolean isSummary) throws IOException {
    StringBuilder reply = new StringBuilder();
    for (long left = 1; left > 0; left--) {
      String value = line();
      char type = value.charAt(0);
      long count = "*~>%|$=!".indexOf(type) < 0 ? -1 : Long.parseLong(value.substring(1));
      if (count >= 0 && "$=!".indexOf(type) >= 0) {
        if (isSummary && reply.length() + count >= SUMMARY_CHARS) {
          in.skipNBytes(count);
        } else {
          String content = new String(in.readNBytes((int) count), ISO_8859_1);
          value = isSummary ? content : value + "\r\n" + content;
        }
        if (!line().isEmpty()) {
          throw new IOException("a bulk string is longer than announced");
        }
      } else if (count >= 0) {
        // An attribute precedes the value that it describes.
        left += type == '|' ? 2 * count + 1 : type == '%' ? 2 * count : count;
      }
      if (!isSummary || reply.length() < SUMMARY_CHARS) {
        reply.append(value).append(isSummary ? "\n" : "\r\n");
      }
    }
    return isSummary ? reply.toString().strip() : reply.toString();
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("closed by the server");
      }
      line.append((char) next);
    }
    if (line.isEmpty() || line.charAt(line.length() - 1) != '\r') {
      throw new IOException("a line ends without CR: " + line);
    }
    return line.substring(0, line.length() - 1);
  }

  /** One field of INFO. */
  public String info(String field) throws IOException {
    return call("INFO")
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .findFirst()
        .orElseThrow()
        .substring(field.length() + 1);
  }

  /** Expects exactly these bytes. */
  public RawClient expect(String bytes) throws IOException {
    assertEquals(bytes, take(bytes.length()));
    return this;
  }

  /** Sends one command, and expects exactly these bytes. */
  public RawClient expect(String bytes, String... words) throws IOException {
    return send(words).expect(bytes);
  }

  /** Expects the connection to end without further data. */
  public void expectEnd() throws IOException {
    assertEquals("", take(1));
  }

  /** Reads this many bytes, or fewer if the connection ends first. */
  public String take(int count) throws IOException {
    StringBuilder taken = new StringBuilder();
    boolean isOpen = true;
    while (isOpen && taken.length() < count) {
      isOpen = takeByte(taken);
    }
    return taken.toString();
  }

  /** Reads up to and including these bytes. If the server closes first, appends {@code <end>}. */
  public String takeUntil(String end) throws IOException {
    StringBuilder taken = new StringBuilder();
    while (taken.indexOf(end, taken.length() - end.length()) < 0) {
      if (!takeByte(taken)) {
        return taken + "<end>";
      }
    }
    return taken.toString();
  }

  public String takeAll() throws IOException {
    return take(Integer.MAX_VALUE);
  }

  /** Whether the server has closed the connection; waits until it closes or sends anything. */
  public boolean isClosed() throws IOException {
    return take(1).isEmpty();
  }

  private boolean takeByte(StringBuilder to) throws IOException {
    try {
      int next = in.read();
      if (next >= 0) {
        to.append((char) next);
      }
      return next >= 0;
    } catch (SocketException reset) {
      return false;
    }
  }

  /** Whether unread bytes have arrived. */
  public boolean hasReply() throws IOException {
    return in.available() > 0;
  }

  public RawClient endOutput() throws IOException {
    socket.shutdownOutput();
    return this;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
