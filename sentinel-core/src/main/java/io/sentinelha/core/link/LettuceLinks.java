package io.sentinelha.core.link;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.metrics.CommandLatencyRecorder;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultClientResources;
import io.lettuce.core.resource.DefaultEventLoopGroupProvider;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.resp.net.Addresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the engine's connection effects with Lettuce. One thread calls it and never blocks;
 * results and failures are reported as events, from any thread.
 *
 * <p>One Lettuce client, with one I/O thread, serves all links over RESP2. It does not reconnect,
 * queue while disconnected, or send commands of its own.
 */
public final class LettuceLinks implements AutoCloseable {

  /**
   * The supervisor's settings for outbound connections.
   *
   * @param myId is part of the connection names that CLIENT LIST shows
   * @param ownPassword used for peers that have no configured credentials
   * @param sourceAddress the local address of all connections; empty to let the system choose
   * @param bind the entries of that directive
   * @param addresses the last known address of each host name
   * @param tls the context for each new connection; empty without TLS
   */
  public record Settings(
      String myId,
      Optional<String> ownPassword,
      Optional<String> sourceAddress,
      List<String> bind,
      Map<String, String> addresses,
      Optional<Supplier<SslContext>> tls) {}

  private record Key(LinkId link, ChannelKind kind) {}

  private static final Logger log = LoggerFactory.getLogger(LettuceLinks.class);

  /**
   * Unlimited, because a command that Lettuce rejects would never be answered. The engine limits
   * pending commands by the number of masters that share a link.
   */
  private static final int MAX_QUEUED = Integer.MAX_VALUE;

  private static final long LONGEST_CLOSE_MILLIS = 200;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private final Settings settings;
  private final Consumer<Event> sink;
  private final ChannelCustomizer customizer;
  private final ClientResources resources;
  private final RedisClient client;
  private final ConnectLimiter limiter;
  private final HostResolver resolver;
  private final Map<Key, LinkConnection> connections = new ConcurrentHashMap<>();

  /** The newest connection for commands to each address, which spares most queries a search. */
  private final Map<Endpoint, LinkConnection> byAddress = new ConcurrentHashMap<>();

  private final NodeErrorLog.History errorHistory = new NodeErrorLog.History();
  private final Map<StatefulConnection<?, ?>, CompletableFuture<Void>> closing =
      new ConcurrentHashMap<>();
  private final LinkConnection.Owner owner = new ConnectionOwner();

  /** The sink receives all events and must not block. */
  public LettuceLinks(Settings settings, Consumer<Event> sink) {
    this.settings = settings;
    this.sink = sink;
    this.customizer = new ChannelCustomizer(settings.sourceAddress(), settings.tls());
    this.resources =
        DefaultClientResources.builder()
            .eventLoopGroupProvider(new DefaultEventLoopGroupProvider(1))
            .computationThreadPoolSize(2)
            .commandLatencyRecorder(CommandLatencyRecorder.disabled())
            .nettyCustomizer(customizer)
            .build();
    this.resolver =
        new HostResolver(
            HostResolver.bySystem(settings.bind(), settings.sourceAddress()),
            HostResolver::byConnecting,
            settings.addresses(),
            sink::accept);
    this.limiter = new ConnectLimiter(resources.timer(), this::ioBarrier);
    this.client = new DispatchOnlyClient(resources);
    client.setOptions(
        ClientOptions.builder()
            .autoReconnect(false)
            .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
            .requestQueueSize(MAX_QUEUED)
            .useHashIndexQueue(false) // Commands complete in order, so an index only costs.
            .protocolVersion(ProtocolVersion.RESP2)
            .pingBeforeActivateConnection(false)
            .maintNotificationsConfig(MaintNotificationsConfig.disabled())
            .publishOnScheduler(false)
            .timeoutOptions(TimeoutOptions.builder().timeoutCommands(false).build())
            .socketOptions(
                SocketOptions.builder().connectTimeout(CONNECT_TIMEOUT).tcpNoDelay(true).build())
            .build());
  }

  /**
   * Connects to a local socket; call it once before use. The first connection loads a thousand
   * classes, which on a busy machine can take longer than down-after-milliseconds.
   */
  public void warmUp() {
    InetAddress loopback = Addresses.LOOPBACK;
    try (ServerSocket target = new ServerSocket(0, 1, loopback)) {
      RedisURI uri = uri(loopback.getHostAddress(), target.getLocalPort());
      client
          .connectAsync(StringCodec.UTF8, uri)
          .thenCompose(StatefulConnection::closeAsync)
          .toCompletableFuture()
          .get(CONNECT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | ExecutionException | TimeoutException e) {
      log.atDebug().setCause(e).log("warm-up failed; the first connections may be slow");
    }
  }

  /** The current error of each node or peer that refuses this supervisor. */
  public Map<Endpoint, String> refusals() {
    return errorHistory.currentErrors();
  }

  /** The last known address of each host name. */
  public Map<String, String> addresses() {
    return resolver.addresses();
  }

  /** The reason for each host name that cannot be resolved now. */
  public Map<String, String> lookupFailures() {
    return resolver.failures();
  }

  /** Empty while the link has no connection for commands. */
  public Optional<Endpoint> addressOf(LinkId link) {
    return Optional.ofNullable(connections.get(new Key(link, ChannelKind.COMMAND)))
        .map(connection -> connection.effect().address());
  }

  public void open(Effect.Open effect) {
    Key key = new Key(effect.link(), effect.kind());
    Credentials credentials = credentials(effect);
    LinkConnection conversation =
        new LinkConnection(
            effect,
            credentials,
            settings,
            sink,
            errorHistory.connecting(effect, credentials),
            owner);
    connections.put(key, conversation);
    if (effect.kind() == ChannelKind.COMMAND) {
      byAddress.put(effect.address(), conversation);
    }
    limiter.submit(
        new ConnectLimiter.Attempt(
            () -> !conversation.isOver(),
            conversation.earlyErrors()::isConnected,
            release -> connect(conversation, release)));
  }

  private void connect(LinkConnection conversation, Runnable then) {
    resolver
        .find(conversation.effect().address())
        .thenAccept(address -> {
          if (address.isPresent()) {
            conversation.resolved(address.get());
            connect(conversation, address.get(), then);
          } else {
            conversation.unresolved();
            then.run();
          }
        });
  }

  private void connect(LinkConnection conversation, String host, Runnable then) {
    Effect.Open effect = conversation.effect();
    conversation.expireAfter(resources.timer(), effect.timeoutMillis(), this::ioBarrier);
    customizer
        .listening(conversation.earlyErrors(), effect, () -> connect(effect, host))
        .whenComplete((connection, failure) -> {
          if (connection != null) {
            resolver.reached(effect.address().host());
            conversation.connected(connection);
          } else {
            resolver.missed(effect.address());
            conversation.failed(failure);
          }
          then.run();
        });
  }

  /** Turns the exception that Lettuce throws during shutdown into a failed future. */
  private CompletionStage<? extends StatefulConnection<String, String>> connect(
      Effect.Open effect, String host) {
    try {
      RedisURI uri = uri(host, effect.address().port());
      return effect.kind() == ChannelKind.COMMAND
          ? client.connectAsync(StringCodec.UTF8, uri)
          : client.connectPubSubAsync(BulkUtf8Codec.INSTANCE, uri);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static RedisURI uri(String host, int port) {
    RedisURI uri =
        RedisURI.builder().withHost(host).withPort(port).withTimeout(CONNECT_TIMEOUT).build();
    uri.setLibraryName("");
    uri.setLibraryVersion("");
    return uri;
  }

  /**
   * As in Redis Sentinel, peers without a configured password get this supervisor's requirepass.
   * That belongs to the default user, so sentinel-user is ignored.
   */
  private Credentials credentials(Effect.Open effect) {
    boolean borrowed =
        effect.audience() == Effect.Audience.PEER && effect.credentials().password().isEmpty();
    return borrowed
        ? new Credentials(Optional.empty(), settings.ownPassword())
        : effect.credentials();
  }

  public void close(Effect.Close effect) {
    LinkConnection conversation = connections.get(new Key(effect.link(), effect.kind()));
    if (conversation != null && conversation.effect().attempt() == effect.attempt()) {
      conversation.close();
    }
  }

  public void send(Effect.Send effect) {
    LinkConnection conversation = connections.get(new Key(effect.link(), ChannelKind.COMMAND));
    if (conversation != null && conversation.effect().attempt() == effect.attempt()) {
      conversation.send(effect);
    }
  }

  /**
   * Sends a command to a data node. The reply bypasses the engine; it is empty if the node is not
   * connected. Such replies are never recorded, so they may contain passwords, as those for
   * SENTINEL PRECHECK do.
   */
  public void query(Endpoint node, List<String> args, Consumer<Answer<List<String>>> then) {
    LinkConnection newest = byAddress.get(node);
    if (newest != null && newest.query(args, then)) {
      return;
    }
    // Without announce-hostnames, a view has the IP address of a node that is monitored by name.
    if (!queryFirst(node::equals, args, then)
        && !queryFirst(address -> resolved(address).equals(node), args, then)) {
      then.accept(Answer.none());
    }
  }

  private boolean queryFirst(
      Predicate<Endpoint> isNode, List<String> args, Consumer<Answer<List<String>>> then) {
    for (LinkConnection conversation : connections.values()) {
      Effect.Open effect = conversation.effect();
      if (effect.kind() == ChannelKind.COMMAND
          && isNode.test(effect.address())
          && conversation.query(args, then)) {
        return true;
      }
    }
    return false;
  }

  /** Replaces a host name by its last known address. */
  public Endpoint resolved(Endpoint node) {
    return resolver.addressOf(node.host()).map(ip -> new Endpoint(ip, node.port())).orElse(node);
  }

  public void lookUp(Effect.LookUp effect) {
    resolver.resolveAndReport(effect.name());
  }

  /** Resolves a host name, and completes on any thread; empty if that fails. */
  public CompletionStage<Optional<String>> lookUp(String name) {
    return resolver.find(name);
  }

  /**
   * An I/O barrier: calls back once all earlier commands have been sent and all replies received by
   * then have been reported.
   */
  public void ioBarrier(Runnable back) {
    EventLoop loop = customizer.loop();
    if (loop == null) {
      back.run();
    } else {
      loop.execute(() -> afterPendingReads(loop, back));
    }
  }

  private static void afterPendingReads(EventLoop loop, Runnable then) {
    if (!loop.isShuttingDown()) {
      var _ = loop.schedule(then, 1, TimeUnit.MILLISECONDS);
    }
  }

  /** Closes all connections within a second. */
  @Override
  public void close() {
    resolver.close();
    connections.values().forEach(LinkConnection::close);
    CompletableFuture.allOf(closing.values().toArray(CompletableFuture[]::new))
        .handle((done, failure) -> true)
        .completeOnTimeout(false, LONGEST_CLOSE_MILLIS, TimeUnit.MILLISECONDS)
        .join();
    // Shutting down the client would close every connection again, with a warning for each.
    resources.shutdown(0, 500, TimeUnit.MILLISECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
  }

  private final class ConnectionOwner implements LinkConnection.Owner {
    @Override
    public void ended(LinkConnection which) {
      connections.remove(new Key(which.effect().link(), which.effect().kind()), which);
      byAddress.remove(which.effect().address(), which);
    }

    @Override
    public void discard(StatefulConnection<String, String> open) {
      CompletableFuture<Void> end = open.closeAsync();
      closing.put(open, end);
      var _ = end.whenComplete((done, failure) -> closing.remove(open));
    }
  }

  /** Classifies a connection failure for {@link Event.ChannelClosed}. */
  static Event.Cause cause(Throwable failure) {
    for (Throwable t = failure; t != null; t = t.getCause()) {
      String text = String.valueOf(t.getMessage());
      if (text.contains("Connection refused")) {
        return Event.Cause.REFUSED;
      }
      if (text.contains("reset by peer") || text.contains("Broken pipe")) {
        return Event.Cause.RESET;
      }
      if (t instanceof java.net.NoRouteToHostException
          || t instanceof io.netty.channel.ConnectTimeoutException
          || text.contains("unreachable")) {
        return Event.Cause.UNREACHABLE;
      }
    }
    return Event.Cause.OTHER;
  }
}
