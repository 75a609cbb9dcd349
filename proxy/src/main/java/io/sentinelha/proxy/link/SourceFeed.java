package io.sentinelha.proxy.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.sentinelha.proxy.net.Channels;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.standby.SyncVerdict;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.net.TcpListeners;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The link's replication connection to a server of the source, on the thread of its {@link
 * LinkSession}. It reads only while the node keeps up, so a full sync takes little memory.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends the session.
final class SourceFeed extends ChannelInboundHandlerAdapter {

  private static final int MAX_LINE = 500;
  private static final int MAX_INFO = 64 << 10;

  private static final List<String> INFO = List.of("INFO");

  /** Sentinels ignore a replica with this port. */
  private static final List<String> NO_PORT = List.of("REPLCONF", "listening-port", "-1");

  /** With offset 0, the standby never counts for the source's WAIT. */
  private static final List<String> ACK = List.of("REPLCONF", "ACK", "0");

  private final LinkSession session;
  private final StandbyLink link;
  private final Channel node;
  private final SyncPlan plan;
  private final SyncVerdict.Allowed verdict;
  private final Deque<List<String>> handshake = new ArrayDeque<>();
  private final StringBuilder line = new StringBuilder();
  private @Nullable Channel channel;
  private @Nullable ReplicationStream stream;
  private boolean isClosed;
  private boolean awaitsAdvance;

  /** The checked master has had no replica, and takes a new replication ID for its first one. */
  private boolean renewsId;

  /** The bytes of the reply to INFO that are still to come. */
  private int unread;

  SourceFeed(LinkSession session, StandbyLink link, Channel node, SyncPlan plan) {
    this.session = session;
    this.link = link;
    this.node = node;
    this.plan = plan;
    this.verdict = plan.verdict();
  }

  void open(List<List<String>> capabilities, List<String> psync) {
    if (!link.source.serverLogin().isEmpty()) {
      handshake.add(link.source.serverLogin());
    }
    handshake.add(NO_PORT);
    handshake.addAll(capabilities);
    handshake.add(INFO);
    ReplicationPosition server = verdict.server().state();
    handshake.add(
        switch (plan.kind()) {
          case ANY, PARTIAL -> psync;
          case FULL -> List.of("PSYNC", "?", "-1");
          case ADVANCE -> List.of("PSYNC", server.id(), Long.toString(server.offset() + 1));
        });
    link.transport.resolve(
        HostPort.parse(verdict.server().address()), node.eventLoop(), this::connect);
  }

  private void connect(InetSocketAddress address) {
    if (address.isUnresolved()) {
      fail("its name cannot be resolved");
    } else if (!isClosed) {
      ChannelFuture attempt =
          link.transport.connect(node.eventLoop(), address, link.source.tls(), this);
      channel = attempt.channel();
      attempt.addListener(done -> {
        if (!done.isSuccess()) {
          fail(TcpListeners.reason(done.cause()));
        }
      });
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    channel = ctx.channel();
    send(handshake.element());
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf data = (ByteBuf) message;
    session.receivedAt = link.transport.nowMillis();
    try {
      while (stream == null && !isClosed && data.isReadable()) {
        readReply((char) data.readUnsignedByte());
      }
      if (stream != null && !isClosed) {
        stream.process(data);
        session.holdsSnapshot = stream.isInDisklessSnapshot();
        node.write(data.retain(), node.voidPromise());
        setReading(node.isWritable());
      }
    } catch (MissingDatabaseException e) {
      close();
      session.onMissingDatabase(e.number);
    } finally {
      data.release();
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    node.flush();
  }

  private void readReply(char next) {
    if (awaitsAdvance) {
      close();
      session.fail(LinkSession.FULL_SYNC_ORDERED);
    } else if (unread > 0) {
      readInfo(next);
    } else if (next != '\n') {
      if (next != '\r' && line.length() < MAX_LINE) {
        line.append(next);
      }
    } else if (line.isEmpty()) {
      toNode("\n"); // The source is preparing a snapshot.
    } else {
      String reply = line.toString();
      line.setLength(0);
      onReply(handshake.remove(), reply);
    }
  }

  private void readInfo(char next) {
    if (line.length() < MAX_INFO) {
      line.append(next);
    }
    if (--unread > 0) {
      return;
    }
    boolean isMaster = line.indexOf("role:master") >= 0;
    renewsId =
        isMaster
            && line.indexOf("repl_backlog_active:0") >= 0
            && line.indexOf("master_replid:" + verdict.least().history()) >= 0;
    // An upgraded server has the same replication ID, but another snapshot format.
    boolean isSameProcess = line.indexOf(plan.runId()) >= 0;
    line.setLength(0);
    if (!isSameProcess) {
      fail("it has restarted since the link checked it");
    } else if (verdict.admitsRole(isMaster)) {
      send(handshake.element());
    } else {
      fail("it has become a master since the link checked it");
    }
  }

  private void onReply(List<String> request, String reply) {
    if (handshake.isEmpty()) {
      onPsyncReply(reply);
      return;
    }
    if (request.equals(INFO) && reply.matches("\\$\\d{1,9}")) {
      unread = Integer.parseInt(reply.substring(1)) + "\r\n".length();
      return;
    }
    if (reply.startsWith("-") && request.equals(NO_PORT)) {
      session.hasPortZero = true;
      handshake.addFirst(List.of("REPLCONF", "listening-port", "0"));
    } else if (reply.startsWith("-") && !request.get(1).equalsIgnoreCase("version")) {
      session.wasRefused = true;
      fail(
          "it answers "
              + request.get(0)
              + " with "
              + reply.substring(1).split(" ", 2)[0]
              + ". Check source-user and source-pass, and allow them INFO, REPLCONF and PSYNC");
      return;
    }
    send(handshake.element());
  }

  private void onPsyncReply(String reply) {
    String[] words = reply.split(" ", -1);
    boolean isFull = reply.matches("\\+FULLRESYNC \\w+ \\d{1,18}");
    if (isFull) {
      onSnapshot(reply, new Position(words[1], Long.parseLong(words[2])));
    } else if (!words[0].equals("+CONTINUE")) {
      session.wasRefused = !reply.matches("-(NOMASTERLINK|MASTERDOWN|LOADING|BUSY) .*");
      fail("it answers PSYNC with " + reply.substring(1));
    } else if (plan.kind() == SyncPlan.Kind.ADVANCE) {
      awaitsAdvance = true;
    } else {
      relay(reply, words.length > 1 ? words[1] : verdict.least().history(), false);
    }
  }

  private void onSnapshot(String reply, Position snapshot) {
    session.snapshot = Optional.of(snapshot);
    String checkedId = renewsId ? verdict.least().history() : snapshot.history();
    if (!verdict.admitsSnapshot(new Position(checkedId, snapshot.offset()))) {
      fail("its data has changed since the link checked it");
    } else if (plan.kind() == SyncPlan.Kind.PARTIAL) {
      fail("its backlog no longer suffices, and the standby cannot use its snapshot");
    } else {
      relay(reply, snapshot.history(), true);
    }
  }

  private void relay(String reply, String replicationId, boolean isFull) {
    toNode(reply + "\r\n");
    stream = new ReplicationStream(isFull, link.admission::databases);
    session.onRelaying(replicationId, isFull);
  }

  private void toNode(String text) {
    node.write(Unpooled.copiedBuffer(text, ISO_8859_1), node.voidPromise());
  }

  private void send(List<String> command) {
    send(RequestEncoder.encode(command));
  }

  private void send(byte[] bytes) {
    if (channel != null && channel.isWritable()) {
      channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
    }
  }

  void acknowledge() {
    send(ACK);
  }

  void keepAlive() {
    send(new byte[] {'\n'});
  }

  void setReading(boolean wanted) {
    if (channel != null) {
      Channels.setAutoRead(channel, wanted);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (stream != null && !isClosed) {
      session.wasDropped = true;
      // The source's last writes may still be queued here.
      node.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    } else {
      fail("it has closed the connection");
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    session.wasDropped = !isClosed && cause instanceof IOException;
    fail(TcpListeners.reason(cause));
  }

  private void fail(String reason) {
    if (!isClosed) {
      close();
      session.fail("the source's server " + verdict.server().address() + ": " + reason);
    }
  }

  void close() {
    isClosed = true;
    if (channel != null && channel.isRegistered()) {
      channel.close();
    }
  }
}
