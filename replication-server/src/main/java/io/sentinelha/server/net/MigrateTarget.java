package io.sentinelha.server.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;

/** A blocking connection to the target of one MIGRATE. The timeout applies to each operation. */
final class MigrateTarget implements AutoCloseable {
  private static final int MAX_REPLY_BYTES = 1024;
  private static final int WRITE_BYTES = 64 << 10;

  private final SocketChannel channel;
  private final Selector selector;
  private final int timeoutMillis;
  private final ByteBuffer received = ByteBuffer.allocate(MAX_REPLY_BYTES).flip();

  MigrateTarget(SocketChannel channel, InetSocketAddress address, int timeoutMillis)
      throws IOException {
    this.channel = channel;
    this.timeoutMillis = timeoutMillis;
    channel.socket().connect(address, timeoutMillis);
    channel.socket().setTcpNoDelay(true);
    channel.configureBlocking(false);
    selector = Selector.open();
  }

  void send(List<byte[]> arguments) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(("*" + arguments.size()).getBytes(ISO_8859_1));
    for (byte[] argument : arguments) {
      request.writeBytes(("\r\n$" + argument.length + "\r\n").getBytes(ISO_8859_1));
      if (argument.length < WRITE_BYTES) {
        request.writeBytes(argument);
      } else { // Do not copy a large argument: the heap may be nearly full.
        write(request.toByteArray());
        request.reset();
        write(argument);
      }
    }
    request.writeBytes("\r\n".getBytes(ISO_8859_1));
    write(request.toByteArray());
  }

  private void write(byte[] bytes) throws IOException {
    for (int at = 0; at < bytes.length; ) {
      await(SelectionKey.OP_WRITE);
      at += channel.write(ByteBuffer.wrap(bytes, at, Math.min(WRITE_BYTES, bytes.length - at)));
    }
  }

  /** Reads the next single-line reply. */
  String receive() throws IOException {
    StringBuilder line = new StringBuilder();
    while (line.length() < MAX_REPLY_BYTES) {
      while (!received.hasRemaining()) {
        await(SelectionKey.OP_READ);
        if (channel.read(received.clear()) < 0) {
          throw new EOFException();
        }
        received.flip();
      }
      char next = (char) (received.get() & 0xff);
      if (next == '\n') {
        return line.toString().stripTrailing();
      }
      line.append(next);
    }
    throw new IOException("the reply is too long");
  }

  private void await(int operation) throws IOException {
    channel.register(selector, operation);
    if (selector.select(ready -> {}, timeoutMillis) == 0) {
      throw new SocketTimeoutException();
    }
  }

  @Override
  public void close() throws IOException {
    selector.close();
  }
}
