package io.sentinelha.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslContext;
import io.sentinelha.resp.RequestEncoder;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads clients' scripts into one server, on the control thread.
 *
 * <p>A server can quote a script in an error, line breaks included, so the replies need not be
 * valid RESP. The scripts therefore have a connection of their own, on which replies are not
 * parsed: it ends with QUIT, and the server closes it when it has processed everything.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure closes the channel.
final class ScriptLoader extends ChannelInboundHandlerAdapter {
  enum Outcome {
    /** The server has seen every script. Those that it cannot compile are missing. */
    LOADED,
    /** The proxy's user may not load scripts. */
    REFUSED,
    INTERRUPTED
  }

  private static final String OK = "+OK\r\n";
  private static final int KEPT_CHARS = 32;

  private final ProxyResources resources;
  private final List<String> login;
  private final List<String> bodies;
  private @Nullable Channel channel;
  private String head = "";
  private String tail = "";
  private long progressAt;

  ScriptLoader(ProxyResources resources, List<String> login, List<String> bodies) {
    this.resources = resources;
    this.login = login;
    this.bodies = bodies;
  }

  /** Calls {@code then} once, in a later task. */
  void start(InetSocketAddress server, @Nullable SslContext tls, Consumer<Outcome> then) {
    progressAt = resources.nowMillis();
    ChannelFuture attempt = resources.connect(resources.control, server, tls, this);
    channel = attempt.channel();
    attempt.addListener(connected -> {
      if (connected.isSuccess()) {
        attempt.channel().closeFuture().addListener(closed -> finish(then));
      } else {
        finish(then);
      }
    });
  }

  private void finish(Consumer<Outcome> then) {
    if (!resources.control.isShuttingDown()) {
      resources.control.execute(() -> then.accept(outcome()));
    }
  }

  private Outcome outcome() {
    if (head.startsWith("-NOPERM") || head.startsWith(OK + "-NOPERM")) {
      return Outcome.REFUSED;
    }
    return tail.endsWith("\n" + OK) ? Outcome.LOADED : Outcome.INTERRUPTED;
  }

  long silentMillis() {
    return resources.nowMillis() - progressAt;
  }

  void close() {
    if (channel != null) {
      channel.close();
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    if (!login.isEmpty()) {
      write(ctx, login);
    }
    bodies.forEach(body -> write(ctx, List.of("SCRIPT", "LOAD", body)));
    write(ctx, List.of("QUIT"));
    ctx.flush();
  }

  private static void write(ChannelHandlerContext ctx, List<String> args) {
    ctx.write(Unpooled.wrappedBuffer(RequestEncoder.encode(args)));
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf data = (ByteBuf) message;
    String text = data.toString(ISO_8859_1);
    data.release();
    progressAt = resources.nowMillis();
    head += text.substring(0, Math.min(text.length(), KEPT_CHARS - head.length()));
    tail += text;
    tail = tail.substring(Math.max(0, tail.length() - KEPT_CHARS));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    ctx.close();
  }
}
