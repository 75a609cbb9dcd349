package io.sentinelha.server.warmup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A minimal pipelining client that sends batches of requests and discards the replies. */
final class PipeliningClient {

  private final SocketChannel channel;
  private final WarmUpRequests requests = new WarmUpRequests();
  private final ByteBuffer replies = ByteBuffer.allocate(1 << 16);
  private int marks;

  PipeliningClient(SocketChannel channel) {
    this.channel = channel;
  }

  /** The requests that the next {@link #exchange} sends. */
  WarmUpRequests requests() {
    return requests;
  }

  /** Sends the pending requests and reads until the last reply has arrived. */
  void exchange() throws IOException {
    String mark = "mark:" + marks++;
    requests.add("ECHO", mark);
    ByteBuffer all = ByteBuffer.wrap(requests.take());
    while (all.hasRemaining()) {
      channel.write(all);
    }
    byte[] end = ("$" + mark.length() + "\r\n" + mark + "\r\n").getBytes(US_ASCII);
    replies.clear();
    while (!endsWith(replies, end)) {
      if (!replies.hasRemaining()) { // Keep only the tail.
        replies.position(replies.capacity() - end.length).limit(replies.capacity());
        replies.compact();
      }
      if (channel.read(replies) < 0) {
        throw new IOException("the server closed the connection");
      }
    }
  }

  private static boolean endsWith(ByteBuffer bytes, byte[] end) {
    int from = bytes.position() - end.length;
    return from >= 0 && bytes.slice(from, end.length).equals(ByteBuffer.wrap(end));
  }
}
