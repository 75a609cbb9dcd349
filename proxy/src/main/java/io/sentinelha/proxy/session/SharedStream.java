package io.sentinelha.proxy.session;

import io.netty.buffer.ByteBuf;
import io.sentinelha.resp.ProtocolException;
import io.sentinelha.resp.RequestEncoder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The protocol of a connection that carries the writes of many clients. It logs in as they have,
 * and then gives each client the replies to its requests.
 */
public final class SharedStream {
  /** The name that CLIENT LIST and the slow log show. */
  public static final String NAME = "sentinel-proxy-shared-writes";

  /** What one client may send at a time. For more, sharing would save little. */
  public static final int MAX_TURN_BYTES = 2 << 10;

  public enum Stage {
    LOGGING_IN,
    READY,
    /** The server has refused the login, or a right that sharing needs. */
    REFUSED,
    /** The server has sent what no request has asked for. */
    BROKEN
  }

  /** A client with requests on this connection. */
  public interface Sender {
    /** Takes over the replies to all of them. */
    void onSharedReplies(ByteBuf replies);

    /** The connection has ended, and their outcome is unknown. */
    void onSharedLost();

    /** False once it has given them up. */
    boolean awaitsReplies();
  }

  private record Turn(int requests, @Nullable Sender sender) {}

  private final List<String> hello;
  private final Consumer<byte[]> toServer;
  private final ReplyRelay replies;
  private final Deque<InternalCommand> commands = new ArrayDeque<>();
  private final Queue<Turn> turns = new ArrayDeque<>();
  private @Nullable InternalCommand running;
  private Stage stage = Stage.LOGGING_IN;

  /** The replies of the oldest turn that have arrived. */
  private int answered;

  public SharedStream(
      SharedLogin login, boolean showsCertificate, BufferBudget budget, Consumer<byte[]> toServer) {
    this.toServer = toServer;
    this.replies = new ReplyRelay(this::endTurn, budget);
    // HELLO needs no permission, and fails unless the connection is logged in.
    this.hello = List.of("HELLO", login.isResp3() ? "3" : "2", "SETNAME", NAME);
    if (showsCertificate) {
      CertificateLogout.addTo(commands);
    }
    // Without the right to this PUBLISH, a client's WAIT could not cover its shared writes.
    List<String> publish = List.of("PUBLISH", ProxySession.BARRIER_CHANNEL, "");
    Stream.of(login.credentials(), hello, login.selection(), publish)
        .filter(args -> !args.isEmpty())
        .forEach(args -> commands.add(InternalCommand.required(args, 1)));
  }

  public Stage stage() {
    return stage;
  }

  public void onConnected() {
    running = commands.poll();
    if (running == null) {
      stage = Stage.READY;
    } else {
      toServer.accept(running.request());
    }
  }

  /** The caller sends so many requests now. */
  public void expect(int requests, Sender sender) {
    turns.add(new Turn(requests, sender));
  }

  /** The server may close an idle connection, just when a write is on its way. */
  public void keepAlive() {
    if (stage == Stage.READY && turns.isEmpty()) {
      turns.add(new Turn(1, null));
      toServer.accept(RequestEncoder.encode(hello));
    }
  }

  public int unansweredTurns() {
    return turns.size();
  }

  public boolean isAwaited() {
    return turns.stream().map(Turn::sender).anyMatch(any -> any != null && any.awaitsReplies());
  }

  /** Takes over the buffer. */
  public void onData(ByteBuf data) {
    replies.append(data);
    try {
      while (isUsable() && replies.next() && replies.isComplete()) {
        onReply();
      }
    } catch (ProtocolException e) {
      stage = Stage.BROKEN;
    }
  }

  public boolean isUsable() {
    return stage == Stage.LOGGING_IN || stage == Stage.READY;
  }

  private void onReply() {
    if (running != null) {
      boolean isAccepted = running.accept(replies);
      replies.pass(false);
      replies.flush();
      if (isAccepted) {
        onConnected();
      } else {
        stage = Stage.REFUSED;
      }
    } else if (turns.isEmpty()) {
      stage = Stage.BROKEN;
    } else {
      replies.pass(true);
      if (++answered == turns.element().requests) {
        answered = 0;
        replies.flush();
      }
    }
  }

  /** A copy, because a slice would keep the replies of all clients until this one has read it. */
  private void endTurn(ByteBuf slice) {
    Turn turn = turns.poll();
    if (turn != null && turn.sender != null) {
      turn.sender.onSharedReplies(slice.alloc().ioBuffer(slice.readableBytes()).writeBytes(slice));
    }
    slice.release();
  }

  public void close() {
    stage = isUsable() ? Stage.BROKEN : stage;
    List<Turn> lost = List.copyOf(turns);
    turns.clear();
    replies.reset();
    lost.stream().map(Turn::sender).filter(Objects::nonNull).forEach(Sender::onSharedLost);
  }
}
