package io.sentinelha.server.warmup;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;

/** A blocking connection with the server. Each character that it reads is one byte. */
record WarmUpConnection(InputStream in, OutputStream out) implements Closeable {

  WarmUpConnection {
    in = new BufferedInputStream(in);
  }

  static WarmUpConnection to(String unixSocket) throws IOException {
    SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(unixSocket));
    return new WarmUpConnection(
        Channels.newInputStream(channel), Channels.newOutputStream(channel));
  }

  /** Reads the next line, skipping the empty keep-alive lines. */
  String line() throws IOException {
    String line = upTo("\n").strip();
    return line.isEmpty() ? line() : line;
  }

  /** Discards one RESP2 reply; an error reply is thrown. */
  void skipReply() throws IOException {
    int type = in.read();
    String rest = upTo("\r\n");
    switch (type) {
      case '-' -> throw new IOException("the server replied: " + rest);
      case '$' -> in.skipNBytes(rest.equals("-1") ? 0 : Integer.parseInt(rest) + 2);
      case '*' -> {
        for (int left = Integer.parseInt(rest); left > 0; left--) {
          skipReply();
        }
      }
      default -> {}
    }
  }

  /** Reads through a mark, and returns what precedes it. */
  String upTo(String end) throws IOException {
    StringBuilder all = new StringBuilder();
    while (all.indexOf(end, all.length() - end.length()) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("the server closed the connection");
      }
      all.append((char) next);
    }
    return all.substring(0, all.length() - end.length());
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
