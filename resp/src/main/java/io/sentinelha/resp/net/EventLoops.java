package io.sentinelha.resp.net;

import io.netty.channel.ChannelFactory;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** Creates Netty event loops and channels, using epoll where it is available and NIO elsewhere. */
public final class EventLoops {

  /** Only the part of the stack in use takes memory. */
  private static final long SCRIPT_STACK_BYTES = 64L << 20;

  private EventLoops() {}

  /**
   * Creates an event loop group, which the caller must shut down.
   *
   * @param threads positive
   * @param name threads are called {@code name-1-1}, {@code name-1-2} and so on
   */
  public static IoEventLoopGroup create(int threads, String name) {
    return new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory(name), io());
  }

  /** Creates one event loop with a large stack, which can serve clients during a long script. */
  public static IoEventLoopGroup forScripts(String name) {
    ThreadFactory threads =
        new DefaultThreadFactory(name) {
          @Override
          protected Thread newThread(Runnable work, String numbered) {
            return new FastThreadLocalThread(threadGroup, work, numbered, SCRIPT_STACK_BYTES);
          }
        };
    return new MultiThreadIoEventLoopGroup(1, threads, io()) {
      @Override
      protected IoEventLoop newChild(Executor executor, IoHandlerFactory io, Object... args) {
        return new PollingLoop(this, executor, io);
      }
    };
  }

  private static IoHandlerFactory io() {
    return Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
  }

  public static boolean usesEpoll(IoEventLoopGroup group) {
    return group.isIoType(EpollIoHandler.class);
  }

  public static ChannelFactory<ServerChannel> listener(
      IoEventLoopGroup group, SocketProtocolFamily family) {
    return usesEpoll(group)
        ? () -> new EpollServerSocketChannel(family)
        : () -> new NioServerSocketChannel(SelectorProvider.provider(), family);
  }

  static ChannelFactory<ServerChannel> unixListener(IoEventLoopGroup group) {
    return usesEpoll(group)
        ? EpollServerDomainSocketChannel::new
        : NioServerDomainSocketChannel::new;
  }

  /** Makes channels that connect to other servers over TCP. */
  public static ChannelFactory<SocketChannel> connector(IoEventLoopGroup group) {
    return usesEpoll(group) ? EpollSocketChannel::new : NioSocketChannel::new;
  }
}
