package io.sentinelha.proxy.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sentinelha.resp.OnExecFailure;
import io.sentinelha.resp.RequestEncoder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A session between a recording client and a {@link ModelServer}, with a network that steps. */
final class SessionHarness implements SessionEffects {
  static final long HOLD_MILLIS = 10_000;

  final Map<String, Integer> data = ModelServer.emptyData();
  final BufferBudget budget = new BufferBudget(64 << 20);
  final ScriptRegistry scripts = new ScriptRegistry(1 << 20);
  final ProxySession session;

  /** The commands that servers have executed or queued. */
  final List<String> executed = new ArrayList<>();

  final StringBuilder received = new StringBuilder();
  final StringBuilder fromServer = new StringBuilder();
  @Nullable ModelServer server;
  String serverId = "a";
  boolean serverUp = true;
  final Set<ServerInfo.Trait> traits = EnumSet.noneOf(ServerInfo.Trait.class);

  /** A server that a SCAN may seek. */
  String otherServerId = "";

  /** Whether a shared connection is ready, and the requests that it has got. */
  boolean shares;

  final List<String> shared = new ArrayList<>();
  @Nullable SharedLogin sharedLogin;

  boolean closed;
  int chunk = Integer.MAX_VALUE;
  int confirmRequests;
  long now;

  private final List<ByteBuf> buffers = new ArrayList<>();
  private final StringBuilder toServer = new StringBuilder();
  private boolean connecting;
  private boolean toldNoServer;
  private boolean unblocking;

  SessionHarness() {
    this(false, OnExecFailure.AUTO);
  }

  SessionHarness(boolean disconnectsOnFailure, OnExecFailure onExecFailure) {
    var limits =
        new SessionLimits(
            () -> HOLD_MILLIS,
            () -> "",
            user -> disconnectsOnFailure || user.equals("jobs"),
            onExecFailure,
            2 << 20,
            budget);
    session = new ProxySession(this, limits, scripts, () -> CommandClassifier.DEFAULT);
  }

  static String encode(String... commands) {
    StringBuilder all = new StringBuilder();
    for (String command : commands) {
      all.append(new String(RequestEncoder.encode(List.of(command.split(" "))), ISO_8859_1));
    }
    return all.toString();
  }

  ByteBuf buffer(String bytes) {
    ByteBuf buffer = Unpooled.buffer(bytes.length() + 8).writeBytes(bytes.getBytes(ISO_8859_1));
    buffers.add(buffer);
    return buffer;
  }

  void sendRaw(String bytes) {
    session.onClientData(buffer(bytes));
  }

  void send(String... commands) {
    sendRaw(encode(commands));
  }

  /** Sends commands and returns what the client receives until nothing more happens. */
  String call(String... commands) {
    send(commands);
    return run();
  }

  String run() {
    boolean progress = true;
    while (progress) {
      progress = step();
    }
    String text = received.toString();
    received.setLength(0);
    return text;
  }

  /** Opens the connection, executes one command or delivers one chunk of replies. */
  boolean step() {
    if (connecting && serverUp) {
      connecting = false;
      server = new ModelServer(data);
      session.onConnected(new ServerInfo(serverId, Set.copyOf(traits)));
    } else if (connecting && !closed && !toldNoServer) {
      toldNoServer = true;
      session.onNoServer();
    } else if (unblocking) {
      unblocking = false;
      unblockWith("-UNBLOCKED client unblocked via CLIENT UNBLOCK\r\n");
      session.onUnblockAnswered(true);
    } else if (!executeOne()) {
      int length = Math.min(chunk, fromServer.length());
      if (length == 0) {
        return false;
      }
      String bytes = fromServer.substring(0, length);
      fromServer.delete(0, length);
      session.onServerData(buffer(bytes));
    }
    return true;
  }

  void unblockWith(String reply) {
    if (server != null && server.blocked != null) {
      server.blocked = null;
      fromServer.append(reply);
    }
  }

  private boolean executeOne() {
    if (server == null || server.blocked != null || toServer.isEmpty()) {
      return false;
    }
    List<String> args = new ArrayList<>();
    for (int count = Integer.parseInt(line().substring(1)); count > 0; count--) {
      line();
      args.add(line());
    }
    executed.add(String.join(" ", args));
    fromServer.append(server.execute(args));
    return true;
  }

  private String line() {
    int end = toServer.indexOf("\r\n");
    String line = toServer.substring(0, end);
    toServer.delete(0, end + 2);
    return line;
  }

  /** Takes the session through a planned switch, in the order in which a leader does. */
  void switchOver() {
    session.hold();
    awaitQuiet();
    serverId += "'";
    session.leave();
    awaitQuiet();
    session.release();
  }

  /** The server dies, and another one takes its place. */
  void crash() {
    serverId += "'";
    session.onServerLost(LinkLoss.CRASH);
  }

  private void awaitQuiet() {
    while (!session.isQuiet()) {
      assertThat(step()).as("the session makes progress towards being quiet").isTrue();
    }
  }

  void assertNoLeak() {
    session.close();
    assertThat(buffers).allMatch(buffer -> buffer.refCnt() == 0);
    assertThat(budget.used()).isZero();
  }

  @Override
  public long nowMillis() {
    return now;
  }

  @Override
  public void toClient(ByteBuf bytes) {
    assertThat(closed).isFalse();
    received.append(bytes.toString(ISO_8859_1));
    bytes.release();
  }

  @Override
  public void toServer(ByteBuf bytes) {
    assertThat(server).isNotNull();
    toServer.append(bytes.toString(ISO_8859_1));
    bytes.release();
  }

  @Override
  public boolean mayShare(SharedLogin login) {
    sharedLogin = login;
    return shares;
  }

  @Override
  public void toShared(ByteBuf requests, int count) {
    shared.add(requests.toString(ISO_8859_1));
    assertThat(shared.getLast().split("(^|\n)\\*")).hasSize(count + 1);
    requests.release();
  }

  /** Passes in the replies that a shared connection has received. */
  void answerShared(String replies) {
    session.onSharedReplies(buffer(replies));
  }

  @Override
  public void connect() {
    connecting = true;
    toldNoServer = false;
  }

  @Override
  public boolean seek(String tag) {
    boolean found = tag.equals(ScanCursors.tagOf(otherServerId));
    serverId = found ? otherServerId : serverId;
    return found;
  }

  @Override
  public void disconnect() {
    server = null;
    connecting = false;
    unblocking = false;
    toServer.setLength(0);
    fromServer.setLength(0);
  }

  @Override
  public void closeClient() {
    closed = true;
  }

  @Override
  public void unblock(long serverClientId) {
    assertThat(serverClientId).isEqualTo(42);
    unblocking = true;
  }

  @Override
  public void confirmWrites(boolean isBlocking) {
    confirmRequests++;
  }

  @Override
  public void count(Incident incident) {}
}
