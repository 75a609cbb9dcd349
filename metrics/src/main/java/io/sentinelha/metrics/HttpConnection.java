package io.sentinelha.metrics;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles one HTTP connection with keep-alive. A client that sends a request before it has read the
 * previous response is disconnected, so responses cannot pile up.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {

  private static final EndpointResponse BODY_REFUSED =
      EndpointResponse.text(
          400,
          "no route reads a request body: put the parameters in the URL, as in ?to=HOST:PORT\n");

  private static final EndpointResponse BAD_ESCAPE =
      EndpointResponse.text(400, "a % in the URL must be followed by two hexadecimal digits\n");

  private final EndpointRoutes router;
  private final HostFilter hosts;
  private final HttpEndpoint.HttpLimits bounds;
  private final HttpConnectionSlots slots;
  private @Nullable Future<?> deadline;
  private boolean answering;

  /** A chunked request, until its first chunk shows whether it has a body. */
  private @Nullable HttpRequest chunked;

  HttpConnection(
      EndpointRoutes router,
      HostFilter hosts,
      HttpEndpoint.HttpLimits bounds,
      HttpConnectionSlots slots) {
    this.router = router;
    this.hosts = hosts;
    this.bounds = bounds;
    this.slots = slots;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    if (slots.admit(ctx.channel())) {
      restartTimeout(ctx);
    } else {
      ctx.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    slots.release(ctx.channel());
    if (deadline != null) {
      deadline.cancel(false);
    }
  }

  /** Restarts the timeout for one request and its response. */
  private void restartTimeout(ChannelHandlerContext ctx) {
    if (deadline != null) {
      deadline.cancel(false);
    }
    deadline =
        ctx.executor()
            .schedule(() -> ctx.close(), bounds.timeout().toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, HttpObject part) {
    if (part instanceof HttpRequest request) {
      if (answering) {
        ctx.close();
      } else if (request.decoderResult().isSuccess()
          && HttpUtil.isTransferEncodingChunked(request)
          && !HttpUtil.is100ContinueExpected(request)) {
        chunked = request;
      } else {
        answer(ctx, request, request.decoderResult().isSuccess() && announcesBody(request));
      }
    } else if (chunked != null && part instanceof HttpContent chunk) {
      HttpRequest request = chunked;
      chunked = null;
      answer(ctx, request, chunk.content().isReadable() || chunk.decoderResult().isFailure());
    }
  }

  private static boolean announcesBody(HttpRequest request) {
    return HttpUtil.isTransferEncodingChunked(request)
        || HttpUtil.getContentLength(request, 0L) > 0;
  }

  private void answer(ChannelHandlerContext ctx, HttpRequest request, boolean hasBody) {
    slots.markBusy(ctx.channel());
    if (request.decoderResult().isFailure()) {
      send(ctx, request, badRequest(request.decoderResult()), false);
      return;
    }
    if (!request.headers().getAll(HttpHeaderNames.HOST).stream().allMatch(hosts::allows)) {
      send(ctx, request, HostFilter.REFUSAL, false);
      return;
    }
    if (hasBody) {
      send(ctx, request, BODY_REFUSED, false);
      return;
    }
    EndpointRequest asked;
    try {
      asked = read(request, (InetSocketAddress) ctx.channel().remoteAddress());
    } catch (EndpointRequest.Malformed e) {
      send(ctx, request, EndpointResponse.text(400, e.getMessage() + "\n"), false);
      return;
    } catch (IllegalArgumentException e) {
      send(ctx, request, BAD_ESCAPE, false);
      return;
    }
    answering = true;
    restartTimeout(ctx);
    router
        .handle(asked)
        .thenAccept(page -> {
          if (ctx.executor().inEventLoop()) {
            deliver(ctx, request, page);
          } else {
            ctx.executor().execute(() -> deliver(ctx, request, page));
          }
        });
  }

  private static EndpointRequest read(HttpRequest request, InetSocketAddress client) {
    QueryStringDecoder uri = new QueryStringDecoder(request.uri());
    List<String> path =
        Stream.of(uri.rawPath().split("/", -1))
            .skip(1)
            .map(segment -> QueryStringDecoder.decodeComponent(segment.replace("+", "%2B")))
            .toList();
    Map<String, String> query = new HashMap<>();
    for (Map.Entry<String, List<String>> parameter : uri.parameters().entrySet()) {
      String name = parameter.getKey();
      if (parameter.getValue().size() > 1) {
        throw new EndpointRequest.Malformed(
            EndpointRequest.describe(name) + " is given more than once");
      }
      query.put(name, parameter.getValue().get(0));
    }
    return new EndpointRequest(
        request.method().name(),
        path,
        query,
        String.join(",", request.headers().getAll(HttpHeaderNames.ACCEPT)),
        request.headers().get(HttpHeaderNames.AUTHORIZATION, ""),
        NetUtil.toSocketAddressString(client));
  }

  private void deliver(ChannelHandlerContext ctx, HttpRequest request, EndpointResponse page) {
    if (!page.equals(EndpointResponse.EVENTS) || request.method().equals(HttpMethod.HEAD)) {
      send(ctx, request, page, HttpUtil.isKeepAlive(request) && page.status() != 405);
    } else if (!HttpEventStream.open(ctx.channel(), router.events().orElseThrow())) {
      send(ctx, request, EndpointResponse.text(503, "too many event streams are open\n"), false);
    } else if (deadline != null) {
      deadline.cancel(false);
    }
  }

  private static EndpointResponse badRequest(DecoderResult result) {
    if (result.cause() instanceof TooLongHttpLineException) {
      return EndpointResponse.text(414, "request line too long\n");
    }
    return result.cause() instanceof TooLongHttpHeaderException
        ? EndpointResponse.text(431, "headers too long\n")
        : EndpointResponse.text(400, "not an HTTP request\n");
  }

  private void send(
      ChannelHandlerContext ctx, HttpRequest request, EndpointResponse page, boolean keepAlive) {
    byte[] content = page.text().getBytes(StandardCharsets.UTF_8);
    boolean head = request.method().equals(HttpMethod.HEAD);
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(page.status()),
            head ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(content));
    response
        .headers()
        .set(HttpHeaderNames.CONTENT_TYPE, page.type())
        .set(HttpHeaderNames.CONTENT_LENGTH, content.length)
        .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
        .set("x-content-type-options", "nosniff");
    page.headers().forEach(response.headers()::set);
    answering = true;
    if (keepAlive) {
      ctx.writeAndFlush(response)
          .addListener(sent -> {
            answering = false;
            slots.markIdle(ctx.channel());
            restartTimeout(ctx);
          });
    } else {
      response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
      ctx.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    ctx.close(); // A disconnect or a malformed request is not worth logging.
  }
}
