package io.sentinelha.core.bus;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.sentinelha.resp.net.TlsFiles;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS for the connections of the bus, both those that come in and those that go out, by the same
 * directives as everywhere else. Certificates that are replaced are in use for new connections soon
 * after.
 */
final class Certificates {

  private static final Logger log = LoggerFactory.getLogger(Certificates.class);

  private static final long FRESH_NANOS = Duration.ofSeconds(10).toNanos();

  private final Kept listening;
  private final Kept calling;

  /**
   * Reads them.
   *
   * @throws IllegalArgumentException when they cannot be used, with a sentence for the user
   */
  Certificates(TlsFiles files) {
    this.listening = new Kept(files::server);
    this.calling = new Kept(() -> toCall(files));
  }

  private static SslContext toCall(TlsFiles files) {
    SslContextBuilder builder = SslContextBuilder.forClient();
    files.toClient(builder);
    try {
      return builder.build();
    } catch (SSLException e) {
      throw new IllegalArgumentException("TLS cannot be used: " + e.getMessage(), e);
    }
  }

  /** For a connection that has come in. */
  SslHandler listening(Channel channel) {
    return listening.context().newHandler(channel.alloc());
  }

  /** For a connection that goes out. */
  SslHandler calling(Channel channel) {
    return calling.context().newHandler(channel.alloc());
  }

  /** A context that is made again from time to time, if it is needed then. */
  private static final class Kept {
    private final Supplier<SslContext> source;
    private SslContext context;
    private long madeAt = System.nanoTime();

    private Kept(Supplier<SslContext> source) {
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
              .log("the bus keeps its old certificates, the new ones cannot be used");
        }
      }
      return context;
    }
  }
}
