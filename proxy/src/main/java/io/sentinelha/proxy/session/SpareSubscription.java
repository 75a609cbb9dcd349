package io.sentinelha.proxy.session;

import io.netty.buffer.ByteBuf;
import io.sentinelha.resp.ProtocolException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber's second connection, to the replica that a switchover is about to promote. It gets
 * the session's login and subscriptions ahead of the hold.
 *
 * <p>A replica repeats its master's messages, which the client gets on its first connection. So all
 * messages are dropped until the reply to one PING. That is sent after the promotion and while the
 * publishers are held, so it follows every message of the former master, and precedes every new
 * one.
 */
public final class SpareSubscription {
  public enum Stage {
    SUBSCRIBING,
    READY,
    /** Waits for the end of the former master's messages. */
    SKIPPING,
    /** The session continues on this connection, beginning with {@link #rest}. */
    CURRENT,
    /** The server has refused this client's login or subscriptions. */
    REFUSED,
    /** The server takes no more clients, or garbles its replies. */
    BROKEN
  }

  private final SessionContext session;
  private final long version;
  private final Consumer<byte[]> toServer;
  private final ReplyRelay replies;
  private final Deque<InternalCommand> commands = new ArrayDeque<>(1);
  private @Nullable InternalCommand running;
  private Stage stage = Stage.SUBSCRIBING;

  SpareSubscription(SessionContext session, boolean showsCertificate, Consumer<byte[]> toServer) {
    this.session = session;
    this.version = session.state.version();
    this.toServer = toServer;
    this.replies = new ReplyRelay(session.effects, session.limits.budget());
    if (showsCertificate) {
      CertificateLogout.addTo(commands);
    }
    session.state.replay(commands);
  }

  public Stage stage() {
    return stage;
  }

  public void onConnected() {
    sendNext();
  }

  /** False if the client has changed its session since, or publishers may be running. */
  public boolean canTakeOver() {
    return stage == Stage.READY && session.held && version == session.state.version();
  }

  /** The server has been promoted. An error marks the end of the messages as well as a PONG. */
  public void takeOver() {
    stage = Stage.SKIPPING;
    commands.add(InternalCommand.query(reply -> {}, "PING"));
    sendNext();
  }

  /** Takes over the buffer. */
  public void onServerData(ByteBuf data) {
    replies.append(data);
    try {
      while (isReading() && replies.next()) {
        if (!isMessage()) {
          onReply();
        }
        replies.pass(false);
      }
    } catch (ProtocolException e) {
      stage = Stage.BROKEN;
    }
    replies.flush();
  }

  private boolean isReading() {
    return stage == Stage.SUBSCRIBING || stage == Stage.READY || stage == Stage.SKIPPING;
  }

  private boolean isMessage() {
    return (replies.type() == '*' || replies.type() == '>') && replies.firstTextEndsWith("message");
  }

  private void onReply() {
    if (running == null || replies.firstText().startsWith("ERR max number of clients")) {
      stage = Stage.BROKEN;
    } else if (!running.accept(replies)) {
      stage = Stage.REFUSED;
    } else if (running.isAnswered()) {
      sendNext();
    }
  }

  private void sendNext() {
    running = commands.poll();
    if (running != null) {
      toServer.accept(running.request());
    } else {
      stage = stage == Stage.SKIPPING ? Stage.CURRENT : Stage.READY;
    }
  }

  /** What has arrived behind the reply to the PING. */
  public byte[] rest() {
    return replies.rest();
  }

  /** Frees the buffer. */
  public void close() {
    replies.reset();
  }
}
