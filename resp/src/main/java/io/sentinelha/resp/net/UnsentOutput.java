package io.sentinelha.resp.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.ArrayDeque;

/** A connection's output in direct memory: what awaits the next flush, and what Netty holds. */
final class UnsentOutput {

  private final Channel channel;
  private final ArrayDeque<ByteBuf> unflushed = new ArrayDeque<>();
  private long unflushedBytes;

  UnsentOutput(Channel channel) {
    this.channel = channel;
  }

  long unflushedBytes() {
    return unflushedBytes;
  }

  long totalBytes() {
    ChannelOutboundBuffer queued = channel.unsafe().outboundBuffer();
    return unflushedBytes + (queued == null ? 0 : queued.totalPendingWriteBytes());
  }

  void add(ByteBuf buffer) {
    unflushed.add(buffer);
    unflushedBytes += buffer.readableBytes();
  }

  /** Takes back the last bytes, which must not have been flushed. */
  void retract(long bytes) {
    unflushedBytes -= bytes;
    for (long left = bytes; left > 0; ) {
      ByteBuf last = unflushed.getLast();
      int part = (int) Math.min(left, last.readableBytes());
      left -= part;
      if (!last.writerIndex(last.writerIndex() - part).isReadable()) {
        unflushed.removeLast().release();
      }
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
  void flush() {
    unflushedBytes = 0;
    for (ByteBuf next = unflushed.poll(); next != null; next = unflushed.poll()) {
      channel.write(next, channel.voidPromise());
    }
    channel.flush();
  }

  void dropUnflushed() {
    unflushed.forEach(ByteBuf::release);
    unflushed.clear();
    unflushedBytes = 0;
  }
}
