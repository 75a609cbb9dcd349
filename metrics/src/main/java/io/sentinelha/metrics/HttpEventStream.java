package io.sentinelha.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Streams server-sent events to one client until it disconnects or falls behind. */
@SuppressWarnings("FutureReturnValueIgnored") // A write that fails closes the channel.
record HttpEventStream(Channel channel) implements Consumer<EventFeed.Item> {

  /** Keeps proxies from closing an idle stream. */
  private static final long HEARTBEAT_SECONDS = 15;

  private static final int MAX_UNSENT_BYTES = 256 << 10;

  /** Call on the channel's event loop. Returns false if too many streams are open. */
  static boolean open(Channel channel, EventFeed feed) {
    HttpEventStream stream = new HttpEventStream(channel);
    if (!feed.add(stream)) {
      return false;
    }
    channel
        .config()
        .setWriteBufferWaterMark(new WriteBufferWaterMark(MAX_UNSENT_BYTES, MAX_UNSENT_BYTES));
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    head.headers()
        .set(HttpHeaderNames.CONTENT_TYPE, EndpointResponse.EVENTS.type())
        .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    channel.writeAndFlush(head);
    Future<?> heartbeat =
        channel
            .eventLoop()
            .scheduleAtFixedRate(
                () -> stream.write(":\n\n"), 0, HEARTBEAT_SECONDS, TimeUnit.SECONDS);
    channel
        .closeFuture()
        .addListener(closed -> {
          feed.remove(stream);
          heartbeat.cancel(false);
        });
    return true;
  }

  @Override
  public void accept(EventFeed.Item item) {
    // Safe at shutdown: closing the channel removes this reader before the event loop stops.
    channel.eventLoop().execute(() -> write(item.frame()));
  }

  private void write(String text) {
    if (channel.isWritable()) {
      channel.writeAndFlush(new DefaultHttpContent(Unpooled.copiedBuffer(text, UTF_8)));
    } else {
      channel.close();
    }
  }
}
