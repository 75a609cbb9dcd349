package io.sentinelha.core.hello;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Signs the hellos that the engine publishes on data nodes, and filters those that arrive there.
 * All effects for the links, and all of their events, must pass through it. Thread-safe.
 *
 * <p>If authentication is required, the engine gets a hello only if a holder of the secret has
 * published it on that very server, and this is its first delivery. The server is identified by its
 * run ID, so a client cannot carry messages between groups that share a secret.
 *
 * <p>Hellos that supervisors send to each other stay plain, because those need a login.
 */
public final class HelloAuthenticator {

  private static final long CLOSED = -1;

  /** What is known about the two connections to one data node. */
  private static final class NodeChannels {
    long commandAttempt = CLOSED;
    long pubsubAttempt = CLOSED;
    String masterName = "";
    Optional<String> runId = Optional.empty();
    boolean isSubscribed;

    /** Replies to additional requests, which the engine does not expect. */
    int surplusReplies;

    @Nullable HelloSession session;

    long attempt(ChannelKind kind) {
      return kind == ChannelKind.COMMAND ? commandAttempt : pubsubAttempt;
    }

    /** Messages may be missed from now on, or go to another process, so the session ends. */
    void replace(ChannelKind kind, long attempt) {
      session = null;
      if (kind == ChannelKind.COMMAND) {
        commandAttempt = attempt;
        runId = Optional.empty();
        surplusReplies = 0;
      } else {
        pubsubAttempt = attempt;
        isSubscribed = false;
      }
    }
  }

  private final HelloAuth auth;
  private final String myId;
  private final RandomGenerator random;
  private final LongSupplier clock;
  private final HelloSigner signer;
  private final Map<LinkId, NodeChannels> nodes = new HashMap<>();
  private final RejectedHellos rejections = new RejectedHellos();

  /**
   * @param random makes the nonces, which must never repeat
   * @param clock in milliseconds; it serves only to report rejections
   */
  public HelloAuthenticator(
      HelloAuth auth, String myId, RandomGenerator random, LongSupplier clock) {
    this.auth = auth;
    this.myId = myId;
    this.random = random;
    this.clock = clock;
    this.signer = new HelloSigner(auth);
  }

  public HelloAuth auth() {
    return auth;
  }

  /** The senders whose hellos about a master have been failing authentication for some time. */
  public synchronized List<RejectedHellos.Sender> rejected(String masterName) {
    return rejections.of(masterName, clock.getAsLong());
  }

  /** The effects to carry out in place of one from the engine. */
  public List<Effect> outgoing(Effect effect) {
    if (!auth.signs()) {
      return List.of(effect);
    }
    if (effect instanceof Effect.Send send && send.request() instanceof LinkRequest.Hello hello) {
      return publish(send, hello);
    } else if (effect instanceof Effect.Open open && open.audience() == Effect.Audience.DATA_NODE) {
      opening(open);
    } else if (effect instanceof Effect.Close close) {
      closed(close.link(), close.kind(), close.attempt());
    }
    return List.of(effect);
  }

  private synchronized void opening(Effect.Open open) {
    nodes
        .computeIfAbsent(open.link(), link -> new NodeChannels())
        .replace(open.kind(), open.attempt());
  }

  private synchronized void closed(LinkId link, ChannelKind kind, long attempt) {
    NodeChannels node = current(link, kind, attempt);
    if (node != null) {
      node.replace(kind, CLOSED);
      if (node.commandAttempt == CLOSED && node.pubsubAttempt == CLOSED) {
        nodes.remove(link);
      }
    }
  }

  private @Nullable NodeChannels current(LinkId link, ChannelKind kind, long attempt) {
    NodeChannels node = nodes.get(link);
    return node != null && node.attempt(kind) == attempt ? node : null;
  }

  private synchronized List<Effect> publish(Effect.Send send, LinkRequest.Hello hello) {
    NodeChannels node = current(send.link(), ChannelKind.COMMAND, send.attempt());
    if (node == null) {
      return List.of(send); // It goes to a peer, or its connection has closed.
    }
    String plain = hello.payload();
    node.masterName = SignedHello.masterName(plain);
    SignedHello message =
        node.session == null ? SignedHello.withoutSession(plain) : node.session.next(plain);
    LinkRequest request = new LinkRequest.Hello(hello.masterId(), signer.sign(message));
    Effect signed = new Effect.Send(send.link(), send.attempt(), request, send.renamedCommands());
    if (auth.isRequired() || plain.equals(node.masterName)) {
      return List.of(signed);
    }
    node.surplusReplies++;
    return List.of(signed, send);
  }

  /** The events that the engine gets in place of one from the links. */
  public List<Event> incoming(Event event) {
    if (event instanceof Event.HelloHeard heard) {
      // Without a secret, a signed hello counts as a plain one, so the group does not split.
      return auth.signs() ? received(heard) : List.of(plain(heard));
    } else if (!auth.signs()) {
      return List.of(event);
    } else if (event instanceof Event.InfoAnswered info) {
      return identified(info);
    } else if (event instanceof Event.HelloAnswered reply && isSurplus(reply)) {
      return List.of();
    } else if (event instanceof Event.ChannelClosed end) {
      closed(end.link(), end.kind(), end.attempt());
    }
    return List.of(event);
  }

  private static Event plain(Event.HelloHeard heard) {
    return new Event.HelloHeard(heard.link(), heard.attempt(), SignedHello.plain(heard.payload()));
  }

  private synchronized boolean isSurplus(Event.HelloAnswered reply) {
    NodeChannels node = current(reply.link(), ChannelKind.COMMAND, reply.attempt());
    if (node == null || node.surplusReplies == 0) {
      return false;
    }
    node.surplusReplies--;
    return true;
  }

  private synchronized List<Event> identified(Event.InfoAnswered info) {
    NodeChannels node = current(info.link(), ChannelKind.COMMAND, info.attempt());
    Optional<String> runId = info.info().map(NodeInfo::runId).filter(id -> !id.isEmpty());
    if (node == null || runId.isEmpty() || runId.equals(node.runId)) {
      return List.of(info);
    }
    node.runId = runId;
    node.session = null;
    return startSession(node) ? List.of(info, request(info.link(), node)) : List.of(info);
  }

  /** Returns whether a new session has started. */
  private boolean startSession(NodeChannels node) {
    boolean isNeeded = node.session == null || node.session.isFull();
    if (!isNeeded || !node.isSubscribed || node.runId.isEmpty()) {
      return false;
    }
    node.session =
        new HelloSession(node.runId.get(), HexFormat.of().toHexDigits(random.nextLong()));
    return true;
  }

  private static Event request(LinkId link, NodeChannels node) {
    return new Event.HelloRequested(link, node.pubsubAttempt);
  }

  private synchronized List<Event> received(Event.HelloHeard heard) {
    NodeChannels node = current(heard.link(), ChannelKind.PUBSUB, heard.attempt());
    if (node == null) {
      return List.of();
    }
    node.isSubscribed = true;
    boolean wasRequested = !startSession(node) && hasPending(node);
    List<Event> events = new ArrayList<>(2);
    if (isAuthentic(node, heard.payload()) || !auth.isRequired()) {
      events.add(plain(heard));
    }
    if (hasPending(node) && !wasRequested) {
      events.add(request(heard.link(), node));
    }
    return List.copyOf(events);
  }

  private static boolean hasPending(NodeChannels node) {
    return node.session != null && node.session.hasPending();
  }

  private boolean isAuthentic(NodeChannels node, String message) {
    if (!SignedHello.isSigned(message)) {
      if (auth.isRequired()) {
        reject(node, message, false);
      }
      return false;
    }
    HelloSession session = node.session;
    // A replica also delivers what was published on its master.
    if (session == null || !SignedHello.namesNode(message, session.node())) {
      return false;
    }
    if (!signer.isValid(message)) {
      reject(node, SignedHello.plain(message), true);
      return false;
    }
    SignedHello hello = SignedHello.parse(message).orElse(null);
    // A server may have two names.
    if (hello == null || !SignedHello.masterName(hello.hello()).equals(node.masterName)) {
      return false;
    }
    boolean isOriginal = session.accept(hello);
    if (isOriginal) {
      rejections.accepted(node.masterName, hello.hello());
    }
    return isOriginal;
  }

  /** The sender that the message claims is only reported, and never believed. */
  private void reject(NodeChannels node, String plain, boolean isSigned) {
    HelloMessage.parse(plain)
        .filter(hello -> hello.masterName().equals(node.masterName) && !hello.runId().equals(myId))
        .ifPresent(hello -> rejections.rejected(hello, isSigned, clock.getAsLong()));
  }
}
