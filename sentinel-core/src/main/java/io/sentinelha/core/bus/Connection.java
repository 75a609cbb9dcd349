package io.sentinelha.core.bus;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connection whose ends have proved themselves to each other. Both send on it, whoever made it.
 * It says something every few seconds, and is given up when the other end does not.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class Connection extends SimpleChannelInboundHandler<ByteBuf> {

  /** Who talks to the node at the other end; on the bus' thread. */
  interface Owner {
    void agreed(Connection connection);

    void heard(byte[] message);

    /** There is room again for what waits. */
    void writable();

    void ended(Connection connection);
  }

  private static final byte[] KEEP_ALIVE = {};

  private static final long LONGEST_FAREWELL_MILLIS = 1000;

  private final Terms terms;
  private final Seal out;
  private final Seal in;
  private final Owner owner;
  private @Nullable ChannelHandlerContext context;
  private @Nullable Future<?> turns;
  private int silentTurns;
  private boolean hasHeard;

  /**
   * Takes the place of what has greeted.
   *
   * @param out for what is sent
   * @param in for what arrives
   */
  Connection(Terms terms, Seal out, Seal in, Owner owner) {
    this.terms = terms;
    this.out = out;
    this.in = in;
    this.owner = owner;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    this.context = context;
    long nanos = terms.limits().keepAlive().toNanos();
    turns =
        context.executor().scheduleWithFixedDelay(this::turn, nanos, nanos, TimeUnit.NANOSECONDS);
  }

  private ChannelHandlerContext context() {
    ChannelHandlerContext current = context;
    if (current == null) {
      throw new IllegalStateException("the connection has no channel yet");
    }
    return current;
  }

  /**
   * Counts turns and asks no clock: whoever was stopped himself for a while must not take that for
   * the other's silence.
   */
  private void turn() {
    silentTurns++;
    if (silentTurns > terms.limits().silentTurns()) {
      context().close();
    } else if (isWritable()) {
      write(KEEP_ALIVE);
      flush();
    }
  }

  boolean isWritable() {
    return context().channel().isWritable();
  }

  /** Whether the other end has ever said anything here. */
  boolean hasHeard() {
    return hasHeard;
  }

  void write(byte[] message) {
    context().write(out.close(context().alloc(), message), context().voidPromise());
  }

  void flush() {
    context().flush();
  }

  /**
   * Ends when all that was written has left, or soon.
   *
   * @return done when it has ended
   */
  ChannelFuture leave() {
    ChannelHandlerContext here = context();
    var unused =
        here.executor()
            .schedule(() -> here.close(), LONGEST_FAREWELL_MILLIS, TimeUnit.MILLISECONDS);
    here.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    return here.channel().closeFuture();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    if (!context.channel().isActive()) {
      return; // Closed for what came before.
    }
    byte[] message = in.open(frame);
    if (message == null) {
      terms.refusals().add(context.channel(), Refusals.Reason.CHANGED, "");
      context.close();
      return;
    }
    hasHeard = true;
    if (message.length > 0) { // Otherwise it only shows that it is there.
      owner.heard(message);
    }
  }

  /** Also when only a part of a frame has arrived. */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    silentTurns = 0;
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (isWritable()) {
      owner.writable();
    }
  }

  /** Too long a frame, a broken connection: nothing that could be gone on with. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof io.netty.handler.codec.TooLongFrameException) {
      terms
          .refusals()
          .add(context.channel(), Refusals.Reason.LENGTH, String.valueOf(cause.getMessage()));
    }
    context.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (turns != null) {
      turns.cancel(false);
    }
    owner.ended(this);
  }
}
