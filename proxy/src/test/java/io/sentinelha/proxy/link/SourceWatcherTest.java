package io.sentinelha.proxy.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.handler.ssl.SslContext;
import io.sentinelha.proxy.net.Transport;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.resp.server.ServerIdentity;
import io.sentinelha.resp.standin.StandIn;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SourceWatcherTest {

  private final IoEventLoopGroup loops = EventLoops.create(1, "watcher");

  @AfterEach
  void stop() {
    loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  @Test
  void aReplicaThatIsNoLongerListedIsSurveyedOnlyWhileTheLinkUsesIt() throws Exception {
    AtomicReference<String> listing = new AtomicReference<>("");
    try (StandIn replica = server(() -> "role:slave\r\n");
        StandIn master = server(() -> "role:master\r\n" + listing.get())) {
      Settings settings = new Settings();
      SourceSection section = new SourceSection(settings);
      settings.change(Map.of("source-server", "127.0.0.1:" + master.port()));
      SourceWatcher watcher = new SourceWatcher(new PlainTransport(loops), section);
      String address = "127.0.0.1:" + replica.port();
      listing.set("slave0:ip=127.0.0.1,port=" + replica.port() + ",state=online\r\n");
      assertThat(survey(watcher, Set.of()).info(address)).isPresent();

      listing.set("");

      assertThat(survey(watcher, Set.of(address)).info(address)).as("in use").isPresent();
      assertThat(survey(watcher, Set.of()).info(address)).isEmpty();
    }
  }

  private SourceSurvey survey(SourceWatcher watcher, Set<String> inUse) throws Exception {
    return CompletableFuture.completedFuture(inUse)
        .thenComposeAsync(servers -> watcher.survey(1, servers), loops)
        .get(1, TimeUnit.MINUTES);
  }

  private StandIn server(Supplier<String> info) throws ListenException {
    String history = "master_replid:" + "a".repeat(40) + "\r\nmaster_repl_offset:1\r\n";
    return new StandIn(
        loops,
        new ServerIdentity("7.0.15", "standalone", Optional.empty()),
        Map.of(),
        registry ->
            registry
                .line("info|-1|admin|0 0 0||||server|1.0.0||Answers")
                .on("info", call -> call.reply().bulk(history + info.get())));
  }

  private record PlainTransport(IoEventLoopGroup loops) implements Transport {
    @Override
    public long nowMillis() {
      return 0;
    }

    @Override
    public EventLoop controlLoop() {
      return loops.next();
    }

    @Override
    public @Nullable SslContext outgoingTls() {
      return null;
    }

    @Override
    public void resolve(HostPort address, EventLoop loop, Consumer<InetSocketAddress> then) {
      loop.execute(() -> then.accept(new InetSocketAddress(address.host(), address.port())));
    }

    @Override
    public ChannelFuture connect(
        EventLoop loop,
        InetSocketAddress address,
        @Nullable SslContext tls,
        ChannelHandler handler) {
      return new Bootstrap()
          .group(loop)
          .channelFactory(EventLoops.connector(loops))
          .handler(handler)
          .connect(address);
    }
  }
}
