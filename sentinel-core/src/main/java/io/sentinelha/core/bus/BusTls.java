package io.sentinelha.core.bus;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.sentinelha.resp.net.TlsFiles;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS contexts for inbound and outbound bus connections. Replaced certificate files apply to
 * new connections within ten seconds.
 */
final class BusTls {

  private static final Logger log = LoggerFactory.getLogger(BusTls.class);

  private static final long FRESH_NANOS = Duration.ofSeconds(10).toNanos();

  private final RefreshingContext listening;
  private final RefreshingContext calling;

  /**
   * @throws IllegalArgumentException if the TLS files cannot be used
   */
  BusTls(TlsFiles files) {
    this.listening = new RefreshingContext(files::peerServer);
    this.calling = new RefreshingContext(files::client);
  }

  SslHandler listening(Channel channel) {
    return listening.context().newHandler(channel.alloc());
  }

  SslHandler calling(Channel channel, String host) {
    return TlsFiles.clientHandler(calling.context(), channel, host);
  }

  /** A context that is rebuilt on use once it is older than ten seconds. */
  private static final class RefreshingContext {
    private final Supplier<SslContext> source;
    private SslContext context;
    private long madeAt = System.nanoTime();

    private RefreshingContext(Supplier<SslContext> source) {
      this.source = source;
      this.context = source.get();
    }

    private SslContext context() {
      long now = System.nanoTime();
      if (now - madeAt > FRESH_NANOS) {
        madeAt = now;
        try {
          context = source.get();
        } catch (IllegalArgumentException e) {
          log.atWarn()
              .addKeyValue("reason", e.getMessage())
              .log("cannot load the new TLS certificates; the cluster bus keeps the old ones");
        }
      }
      return context;
    }
  }
}
