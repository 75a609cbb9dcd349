package io.sentinelha.resp.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.internal.tcnative.SSL;
import io.sentinelha.resp.server.loop.MemoryShares;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates handlers that use BoringSSL, or the JDK's provider for connections that BoringSSL cannot
 * serve. Callers release nothing. A connection's native memory is freed when its handler leaves the
 * pipeline, and the context's when it is unreachable and its last connection has closed.
 */
final class NativeContext extends SslContext {

  private static final Logger log = LoggerFactory.getLogger(NativeContext.class);

  private static final Cleaner CLEANER = Cleaner.create();

  /** The open connections of the process that use BoringSSL. */
  private static final AtomicInteger CONNECTIONS = new AtomicInteger();

  private static final AtomicBoolean LOGGED_SHORTAGE = new AtomicBoolean();

  /** A connection's keys and certificates, and one incomplete record. */
  private static final int CONNECTION_BYTES = 32 << 10;

  /** The cached sessions of a context may take about a quarter as much as the connections. */
  private static final int SESSION_BYTES = 4 * (4 << 10);

  /** The JDK's limit for a handshake message. */
  private static final int MAX_CERTIFICATE_BYTES = 32 << 10;

  /** A server can send two tickets for each one used, so the cache is always full. */
  private static final int OUTGOING_SESSIONS = 256;

  private static final List<String> TLS_13_SUITES =
      List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

  /**
   * The failures with a server whose key BoringSSL cannot verify. A JDK sends the second alert, or
   * in TLS 1.2 sends its certificate regardless.
   */
  private static final Pattern NO_COMMON_ALGORITHM =
      Pattern.compile("HANDSHAKE_FAILURE|ALERT_INTERNAL_ERROR|UNSUPPORTED_ALGORITHM");

  private final String connections;
  private final TlsPolicy policy;
  private final SslContext jdk;
  private final long memoryBytes;

  /** For incoming connections, and outgoing ones that name a port. */
  private final ReferenceCountedOpenSslContext usual;

  /** For outgoing connections without a port, whose sessions only the JDK would not resume. */
  private final ReferenceCountedOpenSslContext withoutPort;

  private final @Nullable TicketKeys tickets;

  NativeContext(String connections, TlsPolicy policy, SslContext jdk) throws SSLException {
    this(connections, policy, jdk, MemoryShares.ofProcess().nativeTls());
  }

  /**
   * @param memoryBytes for all connections of the process; further ones use the heap
   */
  NativeContext(String connections, TlsPolicy policy, SslContext jdk, long memoryBytes)
      throws SSLException {
    this.connections = connections;
    this.policy = policy;
    this.jdk = jdk;
    this.memoryBytes = memoryBytes;
    TlsPolicy.Listener listener = policy.listener().orElse(null);
    if (listener == null) {
      usual = build(true);
      withoutPort = build(false);
      tickets = null;
    } else {
      usual = build(listener.resumes());
      withoutPort = usual;
      tickets =
          listener.resumes()
              ? new TicketKeys(listener.timeout(), usual.sessionContext()::setTicketKeys)
              : null;
    }
  }

  private ReferenceCountedOpenSslContext build(boolean resumes) throws SSLException {
    // Unlike the JDK's key manager alone, this one converts the key once, not for each handshake.
    KeyManagerFactory keys =
        policy.keys().map(OpenSslCachingX509KeyManagerFactory::new).orElse(null);
    TlsPolicy.Listener listener = policy.listener().orElse(null);
    SslContextBuilder builder;
    if (listener == null) {
      builder =
          SslContextBuilder.forClient()
              .keyManager(keys)
              .endpointIdentificationAlgorithm(null)
              .sessionCacheSize(OUTGOING_SESSIONS);
    } else {
      long wanted = listener.cacheSize() == 0 ? Long.MAX_VALUE : listener.cacheSize();
      builder =
          SslContextBuilder.forServer(keys)
              .clientAuth(listener.clients())
              .sessionCacheSize(Math.min(wanted, memoryBytes / SESSION_BYTES))
              .sessionTimeout(listener.timeout().toSeconds());
    }
    policy.trust().ifPresent(builder::trustManager);
    if (!policy.groups().isEmpty()) {
      builder.option(OpenSslContextOption.GROUPS, policy.groups().toArray(String[]::new));
    }
    var context =
        (ReferenceCountedOpenSslContext)
            builder
                .sslProvider(SslProvider.OPENSSL_REFCNT)
                .protocols(policy.protocols())
                .ciphers(ciphers())
                .option(OpenSslContextOption.USE_TASKS, false)
                .option(OpenSslContextOption.MAX_CERTIFICATE_LIST_BYTES, MAX_CERTIFICATE_BYTES)
                .build();
    CLEANER.register(this, context::release);
    context.sessionContext().setSessionCacheEnabled(resumes);
    return context;
  }

  /** Of TLS 1.2, only what the JVM enables too. BoringSSL's suites of TLS 1.3 are fixed. */
  private List<String> ciphers() {
    List<String> ciphers = new ArrayList<>(jdk.cipherSuites());
    ciphers.retainAll(OpenSsl.availableJavaCipherSuites());
    ciphers.removeAll(TLS_13_SUITES);
    ciphers.addAll(TLS_13_SUITES);
    return ciphers;
  }

  @Override
  protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls) {
    if (!hasMemory()) {
      return jdk.newHandler(allocator);
    }
    try {
      SslHandler handler = usual.newHandler(allocator);
      if (tickets == null) {
        // Netty turns on the tickets of TLS 1.3 for each connection.
        long ssl = ((ReferenceCountedOpenSslEngine) handler.engine()).sslPointer();
        SSL.setOptions(ssl, SSL.SSL_OP_NO_TICKET);
      } else {
        tickets.rotate(System.nanoTime());
      }
      return counted(handler);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  @Override
  protected SslHandler newHandler(
      ByteBufAllocator allocator, String host, int port, boolean startTls) {
    if (policy.serverNeedsJdk().get() || !hasMemory()) {
      return jdk.newHandler(allocator, host, port);
    }
    try {
      SslHandler handler = (port > 0 ? usual : withoutPort).newHandler(allocator, host, port);
      handler.handshakeFuture().addListener(done -> noteRefusal(host, done.cause()));
      return counted(handler);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  private void noteRefusal(String host, @Nullable Throwable failure) {
    if (failure != null && NO_COMMON_ALGORITHM.matcher(failure.toString()).find()) {
      policy.serverNeedsJdk().set(true);
      TlsProviders.logFallback(connections, host + " accepts none of BoringSSL's algorithms");
    }
  }

  private boolean hasMemory() {
    if (CONNECTIONS.get() < memoryBytes / CONNECTION_BYTES) {
      return true;
    }
    if (!LOGGED_SHORTAGE.getAndSet(true)) {
      log.info(
          "TLS connections beyond {} use the JDK's provider, which is slower, because BoringSSL's"
              + " memory would exceed the limit: give the process more memory",
          memoryBytes / CONNECTION_BYTES);
    }
    return false;
  }

  private static SslHandler counted(SslHandler handler) {
    CONNECTIONS.incrementAndGet();
    handler.sslCloseFuture().addListener(closed -> CONNECTIONS.decrementAndGet());
    return handler;
  }

  /** Nothing would release a native engine without a handler. */
  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return jdk.newEngine(allocator);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
    return jdk.newEngine(allocator, host, port);
  }

  /** For tests: the references to the native memory of the context. */
  IntSupplier references() {
    return usual::refCnt;
  }

  @Override
  public boolean isClient() {
    return jdk.isClient();
  }

  @Override
  public List<String> cipherSuites() {
    return usual.cipherSuites();
  }

  @Override
  @SuppressWarnings("deprecation") // SslContext requires it.
  public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
    return jdk.applicationProtocolNegotiator();
  }

  @Override
  public SSLSessionContext sessionContext() {
    return jdk.sessionContext();
  }
}
