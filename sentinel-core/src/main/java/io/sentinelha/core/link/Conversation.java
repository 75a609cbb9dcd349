package io.sentinelha.core.link;

import static io.sentinelha.core.engine.Effect.Audience.DATA_NODE;

import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.netty.util.Timer;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Farewell;
import io.sentinelha.core.engine.Hello;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection to a data node or peer, from the connection attempt until it closes. */
final class Conversation {

  private static final Logger log = LoggerFactory.getLogger(Conversation.class);
  private static final int ID_CHARACTERS_IN_NAME = 8;
  private static final int DISCARD_PORT = 9;
  private static final long LONGEST_GREETING_MILLIS = 5_000;

  private enum Stage {
    CONNECTING,
    CONNECTED,
    ENDED
  }

  /** Keeps track of the connections. */
  interface Owner {

    void ended(Conversation which);

    /** Closes an unused connection; must be called once for each. */
    void discard(StatefulConnection<String, String> open);
  }

  private final Effect.Open order;
  private final Credentials credentials;
  private final LettuceLinks.Settings settings;
  private final Consumer<Event> sink;
  private final Owner owner;
  private final Objections objections;
  private final RequestWriter writer;
  private final LastWords lastWords = new LastWords();
  private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.CONNECTING);

  private volatile String host;
  private volatile @Nullable StatefulConnection<String, String> connection;
  private volatile @Nullable Commands commands;
  private volatile Event.Cause cause = Event.Cause.RESET;

  Conversation(
      Effect.Open order,
      Credentials credentials,
      LettuceLinks.Settings settings,
      Consumer<Event> sink,
      Objections objections,
      Owner owner) {
    this.order = order;
    this.credentials = credentials;
    this.settings = settings;
    this.sink = sink;
    this.objections = objections;
    this.owner = owner;
    this.writer = new RequestWriter(sink, objections);
    this.host = order.address().host();
  }

  void leadsTo(String address) {
    host = address;
  }

  void leadsNowhere() {
    endAttempt(Event.Cause.UNRESOLVED);
  }

  Effect.Open order() {
    return order;
  }

  boolean isOver() {
    return stage.get() == Stage.ENDED;
  }

  /**
   * Times out the connection attempt, much sooner than the operating system would. If TCP is
   * already connected, the delay is local, so the attempt gets more time.
   *
   * @param sounder calls back once all pending network I/O has been processed
   */
  void expireAfter(Timer timer, int millis, Consumer<Runnable> sounder) {
    Runnable end = () -> endAttempt(Event.Cause.UNREACHABLE);
    Runnable look =
        () -> {
          if (lastWords.isConnected()) {
            timer.newTimeout(t -> end.run(), LONGEST_GREETING_MILLIS, TimeUnit.MILLISECONDS);
          } else {
            end.run();
          }
        };
    timer.newTimeout(t -> sounder.accept(look), millis, TimeUnit.MILLISECONDS);
  }

  LastWords lastWords() {
    return lastWords;
  }

  void failed(Throwable failure) {
    endAttempt(causeOr(LettuceLinks.cause(failure)));
  }

  /**
   * If the other end sent any data, its process is alive, so the close must not count as a crash.
   */
  private Event.Cause causeOr(Event.Cause otherwise) {
    return lastWords.spoke() ? Event.Cause.OTHER : otherwise;
  }

  private void endAttempt(Event.Cause why) {
    if (stage.compareAndSet(Stage.CONNECTING, Stage.ENDED)) {
      owner.ended(this);
      report(why);
    }
  }

  private void report(Event.Cause why) {
    objections.hungUp(lastWords.objection());
    sink.accept(new Event.ChannelClosed(order.link(), order.kind(), order.attempt(), why));
  }

  void connected(StatefulConnection<String, String> open) {
    connection = open;
    if (!stage.compareAndSet(Stage.CONNECTING, Stage.CONNECTED)) {
      owner.discard(open); // The attempt has timed out or was cancelled.
      return;
    }
    open.addListener(new EndListener());
    Outbox outbox = new Outbox(handler(open).getChannelWriter(), lastWords.thread());
    Commands greeting = new Commands(outbox, order.renamedCommands(), objections);
    commands = greeting;
    greet(greeting);
    boolean isLimited = credentials.user().isPresent();
    if (isLimited && order.kind() == ChannelKind.COMMAND && order.audience() == DATA_NODE) {
      RightsCheck.run(greeting);
    }
    if (open instanceof StatefulRedisPubSubConnection<String, String> pubsub) {
      pubsub.addListener(new HelloListener());
      greeting.subscribe(Hello.CHANNEL);
    }
    sink.accept(new Event.ChannelOpened(order.link(), order.kind(), order.attempt(), localHost()));
    if (!open.isOpen()) {
      ended(); // It ended before the listener was in place.
    }
  }

  @SuppressWarnings("unchecked") // Every connection that Lettuce makes is one of its handlers.
  private static RedisChannelHandler<String, String> handler(
      StatefulConnection<String, String> connection) {
    return (RedisChannelHandler<String, String>) connection;
  }

  private void greet(Commands to) {
    Optional<String> password = credentials.password();
    if (password.isPresent() && credentials.user().isPresent()) {
      to.forget("AUTH", credentials.user().get(), password.get());
    } else if (password.isPresent()) {
      to.forget("AUTH", password.get());
    }
    String purpose = order.kind() == ChannelKind.COMMAND ? "cmd" : "pubsub";
    String id = settings.myId().substring(0, ID_CHARACTERS_IN_NAME);
    to.forget("CLIENT", "SETNAME", "sentinel-" + id + "-" + purpose);
  }

  /**
   * The local address from which the system reaches the other end. Connecting a datagram socket
   * only looks up the route; nothing is sent.
   */
  private String localHost() {
    if (settings.sourceAddress().isPresent()) {
      return settings.sourceAddress().get();
    }
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(host, DISCARD_PORT));
      return Lookups.plain(socket.getLocalAddress());
    } catch (SocketException e) {
      log.atWarn()
          .addKeyValue("address", order.address())
          .log("cannot determine the local address: {}", e.getMessage());
      return host.indexOf(':') >= 0 ? "::1" : "127.0.0.1";
    }
  }

  void send(Effect.Send request) {
    Commands to = commands;
    if (to != null && stage.get() == Stage.CONNECTED) {
      writer.write(to, request);
    }
  }

  /** Sends a query; false if not connected. */
  boolean query(List<String> words, Consumer<Optional<List<String>>> then) {
    Commands to = commands;
    if (to == null || stage.get() != Stage.CONNECTED) {
      return false;
    }
    to.query(words, then);
    return true;
  }

  /** Closes the connection at the engine's request, without reporting an event. */
  void close() {
    Stage before = stage.getAndSet(Stage.ENDED);
    owner.ended(this);
    StatefulConnection<String, String> open = connection;
    if (before == Stage.CONNECTED
        && open != null) { // A pending connection is closed when it completes.
      owner.discard(open);
    }
  }

  private void ended() {
    if (stage.compareAndSet(Stage.CONNECTED, Stage.ENDED)) {
      owner.ended(this);
      report(causeOr(cause));
      StatefulConnection<String, String> open = connection;
      if (open != null) {
        owner.discard(open);
      }
    }
  }

  private final class HelloListener extends RedisPubSubAdapter<String, String> {
    @Override
    public void message(String channel, String message) {
      if (channel.equals(Hello.CHANNEL)) {
        sink.accept(
            Farewell.parse(message)
                .<Event>map(f -> new Event.PrimaryLeaves(order.link(), order.attempt(), f))
                .orElseGet(() -> new Event.HelloHeard(order.link(), order.attempt(), message)));
      }
    }
  }

  private final class EndListener implements RedisConnectionStateListener {
    @Override
    public void onRedisDisconnected(RedisChannelHandler<?, ?> handler) {
      ended();
    }

    @Override
    public void onRedisExceptionCaught(RedisChannelHandler<?, ?> handler, Throwable failure) {
      Event.Cause why = LettuceLinks.cause(failure);
      cause = why == Event.Cause.OTHER ? Event.Cause.RESET : why;
    }
  }
}
