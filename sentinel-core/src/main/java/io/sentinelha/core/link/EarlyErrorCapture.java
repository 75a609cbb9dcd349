package io.sentinelha.core.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.sentinelha.resp.net.HandshakeFailure;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;

/**
 * Captures the error that a server sends before closing a new connection, such as "max number of
 * clients reached" or a TLS failure. Lettuce drops data that answers no command, but any data
 * proves that the server is alive. The handler removes itself after the first successful reply.
 */
final class EarlyErrorCapture extends ChannelInboundHandlerAdapter {

  private static final int MAX_LENGTH = 200;

  /** The first bytes of RESP2 replies. */
  private static final String ANSWERS = "+-:$*";

  private boolean isResp;
  private boolean isInMidLine;
  private volatile boolean connected;
  private volatile Executor thread = Runnable::run;
  private volatile boolean receivedData;
  private volatile String error = "";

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
  boolean receivedData() {
    return receivedData;
  }

  /** The last data received, if it was an error or not RESP; otherwise empty. */
  String error() {
    return error;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent done && !done.isSuccess()) {
      Throwable reason = done.cause();
      if (!(reason instanceof ClosedChannelException)) {
        receivedData = true; // The server is alive, but one side rejected the handshake.
        error = HandshakeFailure.describe(reason);
      }
    }
    ctx.fireUserEventTriggered(event);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof ByteBuf bytes && bytes.isReadable()) {
      listen(bytes);
      if (!isResp) {
        bytes.release(); // Lettuce would only log a long decoding error.
        var _ = ctx.close();
        return;
      }
      if (error.isEmpty()) {
        ctx.pipeline().remove(this);
      }
    }
    ctx.fireChannelRead(message);
  }

  private void listen(ByteBuf bytes) {
    receivedData = true;
    int first = bytes.readerIndex();
    isResp |= ANSWERS.indexOf(bytes.getByte(first)) >= 0;
    int end = bytes.writerIndex();
    if (!isResp) {
      error = text(bytes, first, end);
      return;
    }
    boolean continuesLine = isInMidLine;
    isInMidLine = bytes.getByte(end - 1) != '\n';
    while (end > first && isLineEnd(bytes.getByte(end - 1))) {
      end--;
    }
    int start = end;
    while (start > first && !isLineEnd(bytes.getByte(start - 1))) {
      start--;
    }
    if (continuesLine && start == first) {
      return; // The continuation of a long error.
    }
    boolean isError = start < end && bytes.getByte(start) == '-';
    error = isError ? text(bytes, start + 1, end) : "";
  }

  private static boolean isLineEnd(byte b) {
    return b == '\r' || b == '\n';
  }

  /** At most {@value #MAX_LENGTH} bytes, with unprintable ones replaced. */
  private static String text(ByteBuf bytes, int start, int end) {
    int length = Math.min(MAX_LENGTH, end - start);
    return bytes
        .toString(start, length, StandardCharsets.US_ASCII)
        .replaceAll("[^ -~]+", " ")
        .strip();
  }
}
