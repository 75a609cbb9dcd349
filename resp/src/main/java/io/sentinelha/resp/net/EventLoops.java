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

/** The threads that connections live on, with the best means of the machine to watch sockets. */
public final class EventLoops {

  /** Only what is used of it takes memory. */
  private static final long SCRIPT_STACK_BYTES = 64L << 20;

  private EventLoops() {}

  /**
   * A group of event loops. Whoever creates it shuts it down.
   *
   * @param threads positive
   * @param name threads are called {@code name-1-1}, {@code name-1-2} and so on
   */
  public static IoEventLoopGroup create(int threads, String name) {
    return new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory(name), io());
  }

  /** One loop with a deep stack, that can hear clients in the middle of a long command. */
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

  /** Whether the group watches its sockets with Linux' epoll. */
  public static boolean usesEpoll(IoEventLoopGroup group) {
    return group.isIoType(EpollIoHandler.class);
  }

  static ChannelFactory<ServerChannel> listener(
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
