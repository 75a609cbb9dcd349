package io.sentinelha.server.net;

import io.sentinelha.server.persist.snapshot.CommandOutput;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/** A blocking connection to the target of one MIGRATE. The timeout applies to each operation. */
final class MigrateTarget implements AutoCloseable {
  private static final int MAX_REPLY_BYTES = 1024;
  private static final int WRITE_BYTES = 64 << 10;

  private final SocketChannel channel;
  private final Selector selector;
  private final int timeoutMillis;
  private final ByteBuffer unsent = ByteBuffer.allocate(WRITE_BYTES);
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

  /** Sends a command, given as for {@link OutgoingCommand#of}. */
  void send(Object... command) throws IOException {
    new CommandOutput(this::buffer).write(command);
    flush();
  }

  /** A large argument passes through in parts, because the heap may be nearly full. */
  private void buffer(byte[] bytes, int from, int length) throws IOException {
    for (int done = 0; done < length; ) {
      int part = Math.min(length - done, unsent.remaining());
      unsent.put(bytes, from + done, part);
      done += part;
      if (!unsent.hasRemaining()) {
        flush();
      }
    }
  }

  private void flush() throws IOException {
    unsent.flip();
    while (unsent.hasRemaining()) {
      await(SelectionKey.OP_WRITE);
      channel.write(unsent);
    }
    unsent.clear();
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
