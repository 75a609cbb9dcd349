package io.sentinelha.proxy.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.resp.ProtocolException;
import io.sentinelha.resp.ReplyLimits;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.RespReader;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.net.TcpListeners;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One connection for the proxy's own commands. It is used on its event loop only. */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends in onClosed.
public final class AdminConnection extends ByteToMessageDecoder {
  public interface Listener {
    void onOpened(InetSocketAddress remote);

    /** Called once, unless {@link #close} came first. Outstanding commands get no reply. */
    void onClosed(String reason);

    /** The TLS handshake has succeeded. */
    default void onSecured() {}

    default void onPush(List<RespValue> items) {}
  }

  private final Transport transport;
  private final EventLoop loop;
  private final Listener listener;
  private final @Nullable SslContext encryption;
  private final RespReader reader = new RespReader(ReplyLimits.DEFAULT);
  private final Queue<Consumer<RespValue>> outstanding = new ArrayDeque<>();
  private @Nullable Channel channel;

  /** One buffer for a whole pipeline, because a barrier sends one for every round. */
  private @Nullable ByteBuf queued;

  private boolean open;
  private boolean closed;
  private long waitingSince;

  public AdminConnection(Transport transport, EventLoop loop, Listener listener) {
    this(transport, loop, listener, transport.outgoingTls());
  }

  public AdminConnection(
      Transport transport, EventLoop loop, Listener listener, @Nullable SslContext encryption) {
    this.encryption = encryption;
    this.transport = transport;
    this.loop = loop;
    this.listener = listener;
  }

  public void open(HostPort address) {
    transport.resolve(address, loop, this::open);
  }

  public void open(InetSocketAddress address) {
    if (address.isUnresolved()) {
      fail("the host name cannot be resolved");
    } else if (!closed) {
      ChannelFuture attempt = transport.connect(loop, address, encryption, this);
      channel = attempt.channel();
      attempt.addListener(done -> {
        if (!done.isSuccess()) {
          fail(TcpListeners.reason(done.cause()));
        }
      });
    }
  }

  /**
   * The connect future completes earlier, but a write then would start the TLS handshake too soon.
   */
  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    if (!closed) {
      channel = ctx.channel();
      open = true;
      listener.onOpened((InetSocketAddress) ctx.channel().remoteAddress());
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    if (event instanceof SslHandshakeCompletionEvent handshake
        && handshake.isSuccess()
        && !closed) {
      listener.onSecured();
    }
    super.userEventTriggered(ctx, event);
  }

  /** The IP address at which the other side sees this process, unless it is translated. */
  public String localHost() {
    return channel != null && channel.localAddress() instanceof InetSocketAddress local
        ? local.getAddress().getHostAddress()
        : "?";
  }

  public boolean isOpen() {
    return open;
  }

  /** Whether it is open, and has no TLS handshake left to finish. */
  public boolean isEstablished() {
    SslHandler tls = channel == null ? null : channel.pipeline().get(SslHandler.class);
    return open && (tls == null || tls.handshakeFuture().isSuccess());
  }

  /** Sends a command whose arguments have one character per byte. */
  public void call(List<String> args, Consumer<RespValue> then) {
    write(args, then);
    ByteBuf commands = queued;
    queued = null;
    if (channel != null && commands != null) {
      channel.writeAndFlush(commands);
    }
  }

  /** Queues a command that leaves with the next {@link #call}. */
  public void write(List<String> args, Consumer<RespValue> then) {
    if (open && channel != null) {
      if (outstanding.isEmpty()) {
        waitingSince = transport.nowMillis();
      }
      outstanding.add(then);
      if (queued == null) {
        queued = channel.alloc().ioBuffer();
      }
      queued.writeBytes(RequestEncoder.encode(args));
    }
  }

  /** Gives the connection up if a reply has been outstanding for too long. */
  public void checkTimeout(long millis) {
    if (isOverdue(millis)) {
      fail("no reply within " + millis + " ms");
    }
  }

  public boolean isOverdue(long millis) {
    return !outstanding.isEmpty() && transport.nowMillis() - waitingSince > millis;
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
      throws ProtocolException {
    while (!closed) {
      Optional<RespValue> value = reader.read(in);
      if (value.isEmpty()) {
        return;
      }
      waitingSince = transport.nowMillis();
      if (value.get() instanceof RespValue.Push push && !isConfirmation(push)) {
        listener.onPush(push.items());
      } else if (!outstanding.isEmpty()) {
        outstanding.remove().accept(value.get());
      }
    }
  }

  private static boolean isConfirmation(RespValue.Push push) {
    return !push.items().isEmpty()
        && push.items().get(0) instanceof RespValue.Bulk kind
        && kind.text().equals("subscribe");
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) throws Exception {
    super.channelInactive(ctx);
    fail("the connection was closed");
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    fail(TcpListeners.reason(cause));
  }

  public void fail(String reason) {
    if (!closed) {
      close();
      listener.onClosed(reason);
    }
  }

  public void close() {
    closed = true;
    open = false;
    outstanding.clear();
    if (queued != null) {
      queued.release();
      queued = null;
    }
    if (channel != null) {
      channel.close();
    }
  }
}
