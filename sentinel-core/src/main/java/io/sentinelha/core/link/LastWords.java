package io.sentinelha.core.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;

/**
 * Listens in on a connection until the other end has given a useful answer. Whoever says anything
 * lives, and what it says before it hangs up is its reason: that there is no room for one more
 * client, that it speaks another protocol. Lettuce drops words that answer no command.
 */
final class LastWords extends ChannelInboundHandlerAdapter {

  private static final int LONGEST = 200;

  /** What an answer in RESP2 begins with. */
  private static final String ANSWERS = "+-:$*";

  private boolean speaksOurProtocol;
  private boolean isInMidLine;
  private volatile boolean connected;
  private volatile Executor thread = Runnable::run;
  private volatile boolean spoke;
  private volatile String objection = "";

  /** Whether the other end took the connection: what is missing then is missing here. */
  boolean isConnected() {
    return connected;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    thread = ctx.channel().eventLoop();
    connected = true;
    ctx.fireChannelActive();
  }

  /** What carries the connection, once there is one. */
  Executor thread() {
    return thread;
  }

  /** Whether a single byte came. */
  boolean spoke() {
    return spoke;
  }

  /** The last thing heard, if that was an error or no answer at all; empty otherwise. */
  String objection() {
    return objection;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent done && !done.isSuccess()) {
      Throwable reason = done.cause();
      if (!(reason instanceof ClosedChannelException)) {
        spoke = true; // It lives, and does not like our certificate, or we do not like its.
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
        bytes.release(); // Lettuce could only tell at length that it cannot read this.
        var unused = ctx.close();
        return;
      }
      if (objection.isEmpty()) {
        ctx.pipeline().remove(this); // It serves: there is nothing more to find out.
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
      return; // More of a long error.
    }
    boolean isError = start < end && bytes.getByte(start) == '-';
    objection = isError ? text(bytes, start + 1, end) : "";
  }

  private static boolean isLineEnd(byte b) {
    return b == '\r' || b == '\n';
  }

  /** At most {@value #LONGEST} bytes, as far as they can be shown. */
  private static String text(ByteBuf bytes, int start, int end) {
    int length = Math.min(LONGEST, end - start);
    return bytes
        .toString(start, length, StandardCharsets.US_ASCII)
        .replaceAll("[^ -~]+", " ")
        .strip();
  }
}
