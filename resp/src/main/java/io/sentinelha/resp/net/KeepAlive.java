package io.sentinelha.resp.net;

import io.netty.channel.ChannelOption;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.epoll.EpollChannelOption;

/** Applies {@code tcp-keepalive}, so that dead peers are detected. */
public final class KeepAlive {

  /** The options of a channel or of a bootstrap. */
  public interface SocketOptions {
    <T> void set(ChannelOption<T> option, T value);
  }

  private KeepAlive() {}

  /** As in Redis: the first probe after this time, then three within the same time again. */
  public static void apply(IoEventLoopGroup group, long setting, SocketOptions socket) {
    int seconds = (int) Math.min(setting, Short.MAX_VALUE);
    socket.set(ChannelOption.SO_KEEPALIVE, seconds > 0);
    if (seconds > 0 && EventLoops.usesEpoll(group)) {
      socket.set(EpollChannelOption.TCP_KEEPIDLE, seconds);
      socket.set(EpollChannelOption.TCP_KEEPINTVL, Math.max(1, seconds / 3));
      socket.set(EpollChannelOption.TCP_KEEPCNT, 3);
    }
  }
}
