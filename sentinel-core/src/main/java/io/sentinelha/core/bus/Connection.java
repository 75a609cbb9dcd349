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
 * An authenticated bus connection, used in both directions. It sends keep-alives, and closes when
 * the other end stays silent.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class Connection extends SimpleChannelInboundHandler<ByteBuf> {

  /** Callbacks of a connection; they run on the bus thread. */
  interface Owner {
    void agreed(Connection connection);

    void heard(byte[] message);

    /** The send buffer has space again. */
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
   * Counts keep-alive intervals rather than elapsed time, so that a pause of this process is not
   * mistaken for the other end's silence.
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

  /** Whether any valid frame has arrived. */
  boolean hasHeard() {
    return hasHeard;
  }

  void write(byte[] message) {
    context().write(out.close(context().alloc(), message), context().voidPromise());
  }

  void flush() {
    context().flush();
  }

  /** Closes after flushing, or after a timeout; the future completes when it is closed. */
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
      return; // An earlier frame closed the connection.
    }
    byte[] message = in.open(frame);
    if (message == null) {
      terms.refusals().add(context.channel(), Refusals.Reason.CHANGED, "");
      context.close();
      return;
    }
    hasHeard = true;
    if (message.length > 0) { // An empty message is a keep-alive.
      owner.heard(message);
    }
  }

  /** Part of a frame also counts as activity. */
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
