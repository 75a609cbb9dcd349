package io.sentinelha.core.bus;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.Future;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated bus connection, used in both directions. It sends keep-alives, and closes when
 * the other end stays silent.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class BusConnection extends SimpleChannelInboundHandler<ByteBuf> {

  /** Callbacks of a connection; they run on the bus thread. */
  interface Owner {
    void established(BusConnection connection);

    void onMessage(byte[] message);

    /** The send buffer has space again. */
    void writable();

    void ended(BusConnection connection);
  }

  private static final byte[] KEEP_ALIVE = {};

  private static final long CLOSE_TIMEOUT_MILLIS = 1000;

  private final BusContext bus;
  private final FrameMac out;
  private final FrameMac in;
  private final Owner owner;
  private @Nullable ChannelHandlerContext context;
  private @Nullable Future<?> keepAliveTask;
  private int idleIntervals;
  private boolean hasReceived;

  BusConnection(BusContext bus, FrameMac out, FrameMac in, Owner owner) {
    this.bus = bus;
    this.out = out;
    this.in = in;
    this.owner = owner;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    this.context = context;
    long nanos = bus.limits().keepAlive().toNanos();
    keepAliveTask =
        context
            .executor()
            .scheduleWithFixedDelay(this::keepAlive, nanos, nanos, TimeUnit.NANOSECONDS);
  }

  private ChannelHandlerContext context() {
    return Objects.requireNonNull(context, "the connection has no channel yet");
  }

  /**
   * Counts keep-alive intervals rather than elapsed time, so that a pause of this process is not
   * mistaken for the other end's silence.
   */
  private void keepAlive() {
    idleIntervals++;
    if (idleIntervals > bus.limits().idleIntervals()) {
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
  boolean hasReceived() {
    return hasReceived;
  }

  void write(byte[] message) {
    context().write(out.sign(context().alloc(), message), context().voidPromise());
  }

  void flush() {
    context().flush();
  }

  /** Closes after flushing, or after a timeout; the future completes when it is closed. */
  ChannelFuture closeGracefully() {
    ChannelHandlerContext here = context();
    var _ =
        here.executor().schedule(() -> here.close(), CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    here.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    return here.channel().closeFuture();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    if (!context.channel().isActive()) {
      return; // An earlier frame closed the connection.
    }
    byte[] message = in.verify(frame);
    if (message == null) {
      bus.rejections().add(context.channel(), RejectionLog.Reason.CHANGED, "");
      context.close();
      return;
    }
    hasReceived = true;
    if (message.length > 0) { // An empty message is a keep-alive.
      owner.onMessage(message);
    }
  }

  /** Part of a frame also counts as activity. */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    idleIntervals = 0;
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
      bus.rejections()
          .add(context.channel(), RejectionLog.Reason.LENGTH, String.valueOf(cause.getMessage()));
    }
    context.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (keepAliveTask != null) {
      keepAliveTask.cancel(false);
    }
    owner.ended(this);
  }
}
