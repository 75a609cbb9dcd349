package io.sentinelha.resp.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/**
 * Implements {@code tls-session-caching no}. The JVM cannot turn resumption off for one listener,
 * so each connection gets a context of its own, which knows no earlier session.
 */
final class NonResumingContext extends SslContext {

  private final Supplier<SslContext> contexts;
  private final SslContext first;

  NonResumingContext(Supplier<SslContext> contexts) {
    this.contexts = contexts;
    this.first = contexts.get();
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return contexts.get().newEngine(allocator);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
    return contexts.get().newEngine(allocator, host, port);
  }

  @Override
  public boolean isClient() {
    return first.isClient();
  }

  @Override
  public List<String> cipherSuites() {
    return first.cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // SslContext requires it.
  public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return first.applicationProtocolNegotiator();
  }

  @Override
  public SSLSessionContext sessionContext() {
    return first.sessionContext();
  }
}
