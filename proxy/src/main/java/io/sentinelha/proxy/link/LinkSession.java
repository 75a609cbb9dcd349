package io.sentinelha.proxy.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.sentinelha.proxy.net.Channels;
import io.sentinelha.quorum.standby.LinkStatus.State;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.ProtocolException;
import io.sentinelha.resp.RequestReader;
import io.sentinelha.resp.net.TcpListeners;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One node's connection to the link, on an I/O thread. It answers the replication handshake in the
 * source's place, and then relays what a {@link SourceFeed} receives.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure closes the channel.
public final class LinkSession extends ByteToMessageDecoder {

  static final String FULL_SYNC_ORDERED = "the link prepares the full sync that was ordered";

  private static final int MAX_REQUEST_BYTES = 16 << 10;
  private static final int MAX_HANDSHAKE_REQUESTS = 16;
  private static final long HANDSHAKE_SECONDS = 20;

  /** What the node has acknowledged; -1 until its sync is complete. */
  volatile long acknowledged = -1;

  /** The replication ID of the stream; empty until the source has accepted PSYNC. */
  volatile String history = "";

  volatile long receivedAt;

  /** Empty unless the server has begun a full sync. */
  volatile Optional<Position> snapshot = Optional.empty();

  /** See {@link YieldRule.Progress}. */
  volatile boolean holdsSnapshot;

  volatile boolean hasPortZero;

  /** The server has refused the sync, and not only for the moment. */
  volatile boolean wasRefused;

  /** The server has ended the connection. */
  volatile boolean wasDropped;

  /** Why the link has ended the session; empty if it has not. */
  volatile String failure = "";

  private final StandbyLink link;
  private final Channel node;

  /** What the source may know of the node: all else would make it discover or count the node. */
  private final List<List<String>> capabilities = new ArrayList<>();

  private volatile Optional<String> server = Optional.empty();
  private List<String> login = List.of();
  private List<String> psync = List.of();
  private @Nullable SourceFeed feed;
  private int requests;

  public LinkSession(StandbyLink link, Channel node) {
    this.link = link;
    this.node = node;
    link.sessions.add(this);
    node.closeFuture().addListener(closed -> onClosed());
    node.eventLoop()
        .schedule(
            () -> {
              if (feed == null) {
                node.close();
              }
            },
            HANDSHAKE_SECONDS,
            TimeUnit.SECONDS);
  }

  /** The source's server that it uses. */
  Optional<String> server() {
    return server;
  }

  boolean isRelaying() {
    return !history.isEmpty();
  }

  YieldRule.Progress progress() {
    long offset = acknowledged;
    return new YieldRule.Progress(
        offset < 0 ? Optional.empty() : Optional.of(new Position(history, offset)),
        holdsSnapshot,
        hasPortZero);
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
      throws ProtocolException {
    byte[] bytes = ByteBufUtil.getBytes(in);
    RequestReader reader = new RequestReader();
    int at = 0;
    for (int end; (end = reader.read(bytes, at, bytes.length, MAX_REQUEST_BYTES, false)) >= 0; ) {
      Args args = reader.args();
      List<String> words = new ArrayList<>();
      for (int i = 0; i < args.count(); i++) {
        words.add(new String(args.bytes(i), ISO_8859_1));
      }
      at = end;
      if (psync.isEmpty()) {
        shakeHands(words);
      } else if (feed != null && isRelaying()) {
        acknowledge(feed, words);
      }
    }
    in.skipBytes(at);
  }

  private void shakeHands(List<String> words) {
    if (++requests > MAX_HANDSHAKE_REQUESTS) {
      node.close();
      return;
    }
    switch (words.isEmpty() ? "" : words.get(0).toLowerCase(Locale.ROOT)) {
      case "" -> {}
      case "ping" -> reply("+PONG");
      case "auth" -> {
        login = words; // Checked before the sync.
        reply("+OK");
      }
      case "replconf" -> {
        keepCapabilities(words);
        reply("+OK");
      }
      case "psync" -> begin(words);
      default -> {
        reply("-ERR This is a standby-port, which serves only the PSYNC of the group's nodes");
        node.close();
      }
    }
  }

  private void keepCapabilities(List<String> words) {
    for (int i = 1; i + 1 < words.size(); i += 2) {
      String option = (words.get(i) + " " + words.get(i + 1)).toLowerCase(Locale.ROOT);
      if (option.matches("capa (eof|psync2)|version [\\d.]+")) {
        capabilities.add(List.of("REPLCONF", words.get(i), words.get(i + 1)));
      }
    }
  }

  private void begin(List<String> words) {
    if (words.size() != 3
        || !(words.get(1) + " " + words.get(2)).matches("\\? -1|\\w{40} \\d{1,18}")) {
      refuse("PSYNC needs a replication ID and an offset");
      return;
    }
    psync = List.of("PSYNC", words.get(1), words.get(2));
    Optional<Position> position =
        words.get(1).equals("?")
            ? Optional.empty()
            : Optional.of(new Position(words.get(1), Long.parseLong(words.get(2)) - 1));
    new LoginCheck(link, node.eventLoop(), login)
        .run(problem -> {
          if (problem.isPresent()) {
            fail(problem.get());
          } else {
            toControl(() -> link.request(this, position));
          }
        });
  }

  /** May be called on any thread. */
  void connect(SyncPlan plan) {
    receivedAt = link.transport.nowMillis();
    server = Optional.of(plan.server());
    node.eventLoop()
        .execute(() -> {
          if (node.isActive()) {
            feed = new SourceFeed(this, link, node, plan);
            feed.open(capabilities, psync);
          }
        });
  }

  /** The source has accepted PSYNC. */
  void onRelaying(String replicationId, boolean isFullSync) {
    history = replicationId;
    String from = server.orElse("");
    toControl(() -> link.onRelaying(from, isFullSync));
  }

  /** While a node loads a snapshot, it sends empty lines instead of acknowledgements. */
  private void acknowledge(SourceFeed to, List<String> words) {
    if (words.isEmpty()) {
      to.keepAlive();
    } else if (words.size() >= 3
        && words.get(1).equalsIgnoreCase("ack")
        && words.get(2).matches("\\d{1,18}")) {
      if (acknowledged < 0) {
        toControl(() -> link.onSynced(this));
      }
      acknowledged = Long.parseLong(words.get(2));
      to.acknowledge();
    }
  }

  void onMissingDatabase(long number) {
    toControl(() -> link.admission.onMissingDatabase(number));
    fail(MissingDatabaseException.text(number));
  }

  /** Ends the session and reports why. May be called on any thread. */
  void fail(String reason) {
    toControl(() -> link.note(State.WAITING, reason));
    refuse(reason);
  }

  /** Ends the session. May be called on any thread. */
  void refuse(String reason) {
    failure = reason;
    server = Optional.empty();
    node.eventLoop()
        .execute(() -> {
          if (!isRelaying()) {
            // After any other error, Redis would forget its position, and need a full sync.
            reply("-NOMASTERLINK " + reason.replaceAll("\\p{Cntrl}", " "));
          }
          node.close();
        });
  }

  private void reply(String line) {
    node.writeAndFlush(Unpooled.copiedBuffer(line + "\r\n", ISO_8859_1));
  }

  private void toControl(Runnable task) {
    if (!link.transport.controlLoop().isShuttingDown()) {
      link.transport.controlLoop().execute(task);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (feed != null) {
      feed.setReading(node.isWritable());
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      node.close();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    fail(
        "the connection from "
            + Channels.text(node.remoteAddress()).replaceAll(":\\d+$", "")
            + " failed: "
            + TcpListeners.reason(cause));
  }

  private void onClosed() {
    link.sessions.remove(this);
    toControl(() -> link.onEnded(this));
    if (feed != null) {
      feed.close();
    }
  }
}
