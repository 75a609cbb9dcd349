package io.sentinelha.core.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;

/**
 * Captures the error that a server sends before closing a new connection, such as "max number of
 * clients reached" or a TLS failure. Lettuce drops data that answers no command, but any data
 * proves that the server is alive. The handler removes itself after the first successful reply.
 */
final class LastWords extends ChannelInboundHandlerAdapter {

  private static final int LONGEST = 200;

  /** The first bytes of RESP2 replies. */
  private static final String ANSWERS = "+-:$*";

  private boolean speaksOurProtocol;
  private boolean isInMidLine;
  private volatile boolean connected;
  private volatile Executor thread = Runnable::run;
  private volatile boolean spoke;
  private volatile String objection = "";

  /** Whether the TCP connection is established, so that any remaining delay is local. */
  boolean isConnected() {
    return connected;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    thread = ctx.channel().eventLoop();
    connected = true;
    ctx.fireChannelActive();
  }

  /** The connection's event loop, once connected. */
  Executor thread() {
    return thread;
  }

  /** Whether any data arrived. */
  boolean spoke() {
    return spoke;
  }

  /** The last data received, if it was an error or not RESP; otherwise empty. */
  String objection() {
    return objection;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent done && !done.isSuccess()) {
      Throwable reason = done.cause();
      if (!(reason instanceof ClosedChannelException)) {
        spoke = true; // The server is alive, but one side rejected the handshake.
        Throwable root = reason.getCause() == null ? reason : reason.getCause();
        objection =
            "TLS: "
                + String.valueOf(root.getMessage())
                    .replaceAll("[^ -~]+", " ")
                    .replaceAll(": [0-9a-f]{16,}$", ": is that port without TLS?");
      }
    }
    ctx.fireUserEventTriggered(event);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof ByteBuf bytes && bytes.isReadable()) {
      listen(bytes);
      if (!speaksOurProtocol) {
        bytes.release(); // Lettuce would only log a long decoding error.
        var unused = ctx.close();
        return;
      }
      if (objection.isEmpty()) {
        ctx.pipeline().remove(this);
      }
    }
    ctx.fireChannelRead(message);
  }

  private void listen(ByteBuf bytes) {
    spoke = true;
    int first = bytes.readerIndex();
    speaksOurProtocol |= ANSWERS.indexOf(bytes.getByte(first)) >= 0;
    int end = bytes.writerIndex();
    if (!speaksOurProtocol) {
      objection = text(bytes, first, end);
      return;
    }
    boolean goesOn = isInMidLine;
    isInMidLine = bytes.getByte(end - 1) != '\n';
    while (end > first && isLineEnd(bytes.getByte(end - 1))) {
      end--;
    }
    int start = end;
    while (start > first && !isLineEnd(bytes.getByte(start - 1))) {
      start--;
    }
    if (goesOn && start == first) {
      return; // The continuation of a long error.
    }
    boolean isError = start < end && bytes.getByte(start) == '-';
    objection = isError ? text(bytes, start + 1, end) : "";
  }

  private static boolean isLineEnd(byte b) {
    return b == '\r' || b == '\n';
  }

  /** At most {@value #LONGEST} bytes, with unprintable ones replaced. */
  private static String text(ByteBuf bytes, int start, int end) {
    int length = Math.min(LONGEST, end - start);
    return bytes
        .toString(start, length, StandardCharsets.US_ASCII)
        .replaceAll("[^ -~]+", " ")
        .strip();
  }
}
