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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the engine's connection effects with Lettuce. One thread calls it and never blocks;
 * results and failures are reported as events, from any thread.
 *
 * <p>One Lettuce client serves all links over RESP2. It does not reconnect, queue while
 * disconnected, or send commands of its own.
 */
public final class LettuceLinks implements AutoCloseable {

  /**
   * The supervisor's settings for outbound connections.
   *
   * @param myId is part of the connection names that CLIENT LIST shows
   * @param ownPassword used for peers that have no configured credentials
   * @param sourceAddress the local address of all connections; empty to let the system choose
   * @param addresses the last known address of each host name
   * @param tls the context for each new connection; empty without TLS
   */
  public record Settings(
      String myId,
      Optional<String> ownPassword,
      Optional<String> sourceAddress,
      int threads,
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
  private final Wiring wiring;
  private final ClientResources resources;
  private final RedisClient client;
  private final Turnstile turnstile;
  private final Lookups lookups;
  private final Map<Key, Conversation> conversations = new ConcurrentHashMap<>();
  private final Objections.Memory objections = new Objections.Memory();
  private final Map<StatefulConnection<?, ?>, CompletableFuture<Void>> closing =
      new ConcurrentHashMap<>();
  private final Conversation.Owner owner = new Keeper();

  /** The sink receives all events and must not block. */
  public LettuceLinks(Settings settings, Consumer<Event> sink) {
    this.settings = settings;
    this.sink = sink;
    this.wiring = new Wiring(settings.sourceAddress(), settings.tls());
    this.resources =
        DefaultClientResources.builder()
            .eventLoopGroupProvider(new DefaultEventLoopGroupProvider(settings.threads()))
            .computationThreadPoolSize(2)
            .commandLatencyRecorder(CommandLatencyRecorder.disabled())
            .nettyCustomizer(wiring)
            .build();
    this.lookups =
        new Lookups(
            Lookups::bySystem,
            settings.addresses(),
            (name, address) -> sink.accept(new Event.LookedUp(name, address)));
    this.turnstile = new Turnstile(resources.timer(), this::sound);
    this.client = new DispatchOnlyClient(resources);
    client.setOptions(
        ClientOptions.builder()
            .autoReconnect(false)
            .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
            .requestQueueSize(MAX_QUEUED)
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
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket nobody = new ServerSocket(0, 1, loopback)) {
      RedisURI uri = uri(loopback.getHostAddress(), nobody.getLocalPort());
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
    return objections.standing();
  }

  public void open(Effect.Open order) {
    Key key = new Key(order.link(), order.kind());
    Credentials credentials = credentials(order);
    Conversation conversation =
        new Conversation(
            order, credentials, settings, sink, objections.connecting(order, credentials), owner);
    conversations.put(key, conversation);
    turnstile.enter(
        new Turnstile.Attempt() {
          @Override
          public boolean isWanted() {
            return !conversation.isOver();
          }

          @Override
          public boolean isConnected() {
            return conversation.lastWords().isConnected();
          }

          @Override
          public void begin(Runnable leave) {
            connect(conversation, leave);
          }
        });
  }

  private void connect(Conversation conversation, Runnable then) {
    lookups
        .find(conversation.order().address().host())
        .thenAccept(
            address -> {
              if (address.isPresent()) {
                conversation.leadsTo(address.get());
                connect(conversation, address.get(), then);
              } else {
                conversation.leadsNowhere();
                then.run();
              }
            });
  }

  private void connect(Conversation conversation, String host, Runnable then) {
    Effect.Open order = conversation.order();
    conversation.expireAfter(resources.timer(), order.timeoutMillis(), this::sound);
    wiring
        .listening(conversation.lastWords(), () -> connectOrFail(order, host))
        .whenComplete(
            (connection, failure) -> {
              if (connection != null) {
                conversation.connected(connection);
              } else {
                conversation.failed(failure);
              }
              then.run();
            });
  }

  /** Turns the exception that Lettuce throws during shutdown into a failed future. */
  private CompletionStage<? extends StatefulConnection<String, String>> connectOrFail(
      Effect.Open order, String host) {
    try {
      return connect(order, host);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletionStage<? extends StatefulConnection<String, String>> connect(
      Effect.Open order, String host) {
    RedisURI uri = uri(host, order.address().port());

    return order.kind() == ChannelKind.COMMAND
        ? client.connectAsync(StringCodec.UTF8, uri)
        : client.connectPubSubAsync(StringCodec.UTF8, uri);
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
  private Credentials credentials(Effect.Open order) {
    boolean borrowed =
        order.audience() == Effect.Audience.PEER && order.credentials().password().isEmpty();
    return borrowed
        ? new Credentials(Optional.empty(), settings.ownPassword())
        : order.credentials();
  }

  public void close(Effect.Close order) {
    Conversation conversation = conversations.get(new Key(order.link(), order.kind()));
    if (conversation != null && conversation.order().attempt() == order.attempt()) {
      conversation.close();
    }
  }

  public void send(Effect.Send order) {
    Conversation conversation = conversations.get(new Key(order.link(), ChannelKind.COMMAND));
    if (conversation != null && conversation.order().attempt() == order.attempt()) {
      conversation.send(order);
    }
  }

  /**
   * Sends a read-only command to a data node for an operator. The reply bypasses the engine; it is
   * empty if the node refuses or is not connected.
   */
  public void query(Endpoint node, List<String> words, Consumer<Optional<List<String>>> then) {
    for (Conversation conversation : conversations.values()) {
      Effect.Open order = conversation.order();
      if (order.kind() == ChannelKind.COMMAND
          && order.address().equals(node)
          && conversation.query(words, then)) {
        return;
      }
    }
    then.accept(Optional.empty());
  }

  public void lookUp(Effect.LookUp order) {
    lookups.tell(order.name());
  }

  /** Resolves a host name, and calls back on any thread. */
  public void lookUp(String name, Consumer<Optional<String>> then) {
    lookups.find(name).thenAccept(then);
  }

  /**
   * An I/O barrier: calls back once all earlier commands have been sent and all replies received by
   * then have been reported.
   */
  public void sound(Runnable back) {
    List<EventLoop> loops = List.copyOf(wiring.loops());
    AtomicInteger missing = new AtomicInteger(loops.size());
    if (loops.isEmpty()) {
      back.run();
    }
    Runnable through =
        () -> {
          if (missing.decrementAndGet() == 0) {
            back.run();
          }
        };
    loops.forEach(loop -> loop.execute(() -> behindWhatCanBeRead(loop, through)));
  }

  private static void behindWhatCanBeRead(EventLoop loop, Runnable then) {
    if (!loop.isShuttingDown()) {
      var unused = loop.schedule(then, 1, TimeUnit.MILLISECONDS);
    }
  }

  /** Closes all connections within a second. */
  @Override
  public void close() {
    lookups.close();
    conversations.values().forEach(Conversation::close);
    CompletableFuture.allOf(closing.values().toArray(CompletableFuture[]::new))
        .handle((done, failure) -> true)
        .completeOnTimeout(false, LONGEST_CLOSE_MILLIS, TimeUnit.MILLISECONDS)
        .join();
    // Shutting down the client would close every connection again, with a warning for each.
    resources.shutdown(0, 500, TimeUnit.MILLISECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
  }

  private final class Keeper implements Conversation.Owner {
    @Override
    public void ended(Conversation which) {
      conversations.remove(new Key(which.order().link(), which.order().kind()), which);
    }

    @Override
    public void discard(StatefulConnection<String, String> open) {
      CompletableFuture<Void> end = open.closeAsync();
      closing.put(open, end);
      var unused = end.whenComplete((done, failure) -> closing.remove(open));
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
