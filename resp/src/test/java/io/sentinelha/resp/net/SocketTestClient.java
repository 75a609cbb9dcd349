package io.sentinelha.resp.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sentinelha.resp.ProtocolException;
import io.sentinelha.resp.ReplyLimits;
import io.sentinelha.resp.RespReader;
import io.sentinelha.resp.RespValue;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;

/** A blocking test client. Its strings have one character per byte. */
public final class SocketTestClient implements AutoCloseable {

  private static final int PATIENCE_MILLIS = 10_000;

  private final Socket socket;
  private final ByteBuf received = Unpooled.buffer();
  private final RespReader reader = new RespReader(ReplyLimits.DEFAULT);

  private SocketTestClient(Socket socket) {
    this.socket = socket;
  }

  public static SocketTestClient of(InetSocketAddress address) {
    try {
      Socket socket = new Socket();
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(PATIENCE_MILLIS);
      socket.connect(address, PATIENCE_MILLIS);
      return new SocketTestClient(socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The client's own end, as the server sees it. */
  public String address() {
    return SocketAddresses.of(socket.getLocalSocketAddress(), null);
  }

  /** The server's end. */
  public String server() {
    return SocketAddresses.of(socket.getRemoteSocketAddress(), null);
  }

  /** Sends bytes. */
  public SocketTestClient send(String bytes) {
    try {
      socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends one request, as an array of bulk strings. */
  public SocketTestClient request(String... words) {
    return send(encode(words));
  }

  public static String encode(String... words) {
    StringBuilder bytes = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      bytes.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return bytes.toString();
  }

  /** Sends one request and reads one value. */
  public RespValue ask(String... words) {
    return request(words).read();
  }

  /** Reads one value. */
  public RespValue read() {
    try {
      while (true) {
        Optional<RespValue> value = reader.read(received);
        if (value.isPresent()) {
          return value.get();
        }
        if (receive() < 0) {
          throw new EOFException("connection ended");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ProtocolException e) {
      throw new AssertionError(e);
    }
  }

  /** Expects exactly these bytes. */
  public SocketTestClient expect(String bytes) {
    assertThat(take(bytes.length())).isEqualTo(bytes);
    return this;
  }

  /** Sends one request and expects exactly these bytes. */
  public SocketTestClient expect(String bytes, String... words) {
    return request(words).expect(bytes);
  }

  /** Reads {@code count} bytes, or fewer if the connection ends first. */
  public String take(int count) {
    while (received.readableBytes() < count && receive() >= 0) {
      received.discardSomeReadBytes();
    }
    return received
        .readCharSequence(Math.min(count, received.readableBytes()), ISO_8859_1)
        .toString();
  }

  /** Expects the connection to end without further data. */
  public void expectEnd() {
    assertThat(take(1)).isEmpty();
  }

  /** Half-closes the connection. */
  public SocketTestClient endOutput() {
    try {
      socket.shutdownOutput();
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int receive() {
    try {
      InputStream in = socket.getInputStream();
      return received.writeBytes(in, 64 << 10);
    } catch (SocketException e) {
      return -1; // A reset also ends the connection.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
