package io.sentinelha.it.contract;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;

/** A raw TCP connection for byte-exact comparisons. Each byte is one ISO-8859-1 character. */
public final class RawConnection implements AutoCloseable {

  /**
   * An unknown command that is sent after every request. Its error reply, which comes in any state
   * of the connection, marks the end of the request's replies.
   */
  private static final String MARK = "mark-0123456789";

  private static final String MARK_REPLY =
      "-ERR unknown command '" + MARK + "', with args beginning with: \r\n";

  private static final int WAIT_MILLIS = 30_000;
  private static final int CHUNK = 64 << 10;

  private final Socket socket = new Socket();
  private final StringBuilder received = new StringBuilder();
  private final byte[] chunk = new byte[CHUNK];

  public RawConnection(int port) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(WAIT_MILLIS);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), WAIT_MILLIS);
  }

  /** Sends bytes as they are. */
  public RawConnection send(String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    return this;
  }

  /** Sends an inline request and returns all replies to it. */
  public String ask(String step) throws IOException {
    String answer = send(step + "\r\n" + MARK + "\r\n").takeUntil(MARK_REPLY);
    return answer.endsWith(MARK_REPLY)
        ? answer.substring(0, answer.length() - MARK_REPLY.length())
        : answer;
  }

  /** Reads up to and including these bytes. If the peer closes first, appends {@code <end>}. */
  public String takeUntil(String end) throws IOException {
    int from = 0;
    while (true) {
      int found = received.indexOf(end, from);
      if (found >= 0) {
        return take(found + end.length());
      }
      from = Math.max(0, received.length() - end.length());
      if (!receive()) {
        return take(received.length()) + "<end>";
      }
    }
  }

  /** Reads until the peer closes the connection. */
  public String takeAll() throws IOException {
    boolean more = true;
    while (more) {
      more = receive();
    }
    return take(received.length());
  }

  private String take(int length) {
    String taken = received.substring(0, length);
    received.delete(0, length);
    return taken;
  }

  /** Returns false at the end of the stream. */
  private boolean receive() throws IOException {
    try {
      InputStream in = socket.getInputStream();
      int count = in.read(chunk);
      if (count > 0) {
        received.append(new String(chunk, 0, count, ISO_8859_1));
      }
      return count >= 0;
    } catch (SocketException e) {
      return false; // A connection reset also ends the stream.
    }
  }

  public void endOutput() throws IOException {
    socket.shutdownOutput();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
