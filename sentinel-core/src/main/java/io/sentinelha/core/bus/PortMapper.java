package io.sentinelha.core.bus;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.sentinelha.resp.net.TcpListeners;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small epmd-compatible port mapper, started on hosts that have none. It registers, looks up and
 * lists names; only local programs may register.
 */
final class PortMapper implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(PortMapper.class);

  private static final int LONGEST_REQUEST = 1 << 10;
  private static final int MAX_CONNECTIONS = 1000;
  private static final int READ_TIMEOUT_SECONDS = 5;
  private static final int NEW_FORM = 6;
  private static final String LOOPBACK = "127.0.0.1";
  private static final Set<String> WITH_LOOPBACK = Set.of("*", "0.0.0.0", LOOPBACK, "localhost");

  /** A registered name. Its attributes are returned unchanged. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Entry(int port, byte[] attributes, Channel channel) {}

  private final Map<String, Entry> entries = new HashMap<>(); // On the group's only thread.
  private final ChannelGroup connections;
  private final List<Channel> listeners;

  private PortMapper(IoEventLoopGroup group, List<String> bind, int port) throws IOException {
    this.connections = new DefaultChannelGroup(group.next(), true);
    this.listeners =
        TcpListeners.open(
            group,
            new ServerBootstrap()
                .group(group)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childHandler(
                    new ChannelInitializer<>() {
                      @Override
                      protected void initChannel(Channel channel) {
                        channel
                            .pipeline()
                            .addLast(
                                new ReadTimeoutHandler(READ_TIMEOUT_SECONDS),
                                new LengthFieldBasedFrameDecoder(LONGEST_REQUEST, 0, 2, 0, 2),
                                new RequestHandler());
                      }
                    }),
            bind,
            port);
  }

  /**
   * Starts a mapper. Must not run on the group's thread.
   *
   * @param group must have exactly one thread
   * @param bind the addresses of the bind directive; loopback is always added
   */
  static PortMapper open(IoEventLoopGroup group, List<String> bind, int port) throws IOException {
    Set<String> all = new LinkedHashSet<>(bind);
    if (all.stream().noneMatch(WITH_LOOPBACK::contains)) {
      all.add(LOOPBACK);
    }
    PortMapper mapper = new PortMapper(group, List.copyOf(all), port);
    log.atInfo().addKeyValue("port", port).log("started a port mapper because none was running");
    return mapper;
  }

  @Override
  public void close() {
    listeners.forEach(channel -> channel.close().awaitUninterruptibly());
    // Registered nodes notice the close and look for another mapper.
    connections.close().awaitUninterruptibly();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
  private final class RequestHandler extends SimpleChannelInboundHandler<ByteBuf> {

    @Override
    public void channelActive(ChannelHandlerContext context) {
      connections.add(context.channel());
      if (connections.size() > MAX_CONNECTIONS) {
        context.close();
      }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf request) {
      int kind = request.readUnsignedByte();
      if (kind == EpmdClient.ALIVE2_REQ && isOfThisHost(context.channel())) {
        register(context, request);
      } else if (kind == EpmdClient.PORT_PLEASE2_REQ) {
        replyPort(context, request.toString(StandardCharsets.UTF_8));
      } else if (kind == EpmdClient.NAMES_REQ) {
        replyNames(context);
      } else {
        context.close();
      }
    }

    private void register(ChannelHandlerContext context, ByteBuf request) {
      int port = request.readUnsignedShort();
      byte[] attributes = ByteBufUtil.getBytes(request);
      request.skipBytes(2); // Kind of node, protocol.
      int highest = request.readUnsignedShort();
      request.skipBytes(2); // Lowest version.
      String name =
          request.readCharSequence(request.readUnsignedShort(), StandardCharsets.UTF_8).toString();
      boolean isFree =
          entries.putIfAbsent(name, new Entry(port, attributes, context.channel())) == null;
      if (isFree && context.pipeline().get(ReadTimeoutHandler.class) != null) {
        context.pipeline().remove(ReadTimeoutHandler.class); // A registered node stays idle.
      }
      ByteBuf answer = context.alloc().buffer();
      boolean isNew = highest >= NEW_FORM;
      answer
          .writeByte(isNew ? EpmdClient.ALIVE2_X_RESP : EpmdClient.ALIVE2_RESP)
          .writeByte(isFree ? 0 : 1);
      int creation = 1 + (int) (System.nanoTime() >>> 20 & 0x7FFF);
      context.writeAndFlush(
          isNew ? answer.writeInt(creation) : answer.writeShort(creation), context.voidPromise());
    }

    private void replyPort(ChannelHandlerContext context, String name) {
      Entry entry = entries.get(name);
      ByteBuf answer = context.alloc().buffer().writeByte(EpmdClient.PORT2_RESP);
      if (entry == null) {
        answer.writeByte(1);
      } else {
        answer.writeByte(0).writeShort(entry.port).writeBytes(entry.attributes);
      }
      last(context, answer);
    }

    /** As {@code epmd -names} shows them. */
    private void replyNames(ChannelHandlerContext context) {
      ByteBuf answer = context.alloc().buffer();
      answer.writeInt(((InetSocketAddress) context.channel().localAddress()).getPort());
      entries.forEach((name, entry) ->
          answer.writeCharSequence(
              "name " + name + " at port " + entry.port + "\n", StandardCharsets.UTF_8));
      last(context, answer);
    }

    private static void last(ChannelHandlerContext context, ByteBuf answer) {
      context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
    }

    private static boolean isOfThisHost(Channel channel) {
      return channel.remoteAddress() instanceof InetSocketAddress from
          && channel.localAddress() instanceof InetSocketAddress to
          && (from.getAddress().isLoopbackAddress() || from.getAddress().equals(to.getAddress()));
    }

    /** A truncated request, a broken connection or a read timeout. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      entries.values().removeIf(entry -> context.channel().equals(entry.channel));
    }
  }
}
