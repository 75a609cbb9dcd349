package io.sentinelha.resp.net;

import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.Executor;

/**
 * An event loop that lets a running task poll the sockets without running other tasks or timers.
 */
final class PollingLoop extends SingleThreadIoEventLoop {

  private static final IoHandlerContext AT_ONCE =
      new IoHandlerContext() {
        @Override
        public boolean canBlock() {
          return false;
        }

        @Override
        public long delayNanos(long now) {
          return 0;
        }

        @Override
        public long deadlineNanos() {
          return -1;
        }
      };

  PollingLoop(IoEventLoopGroup parent, Executor executor, IoHandlerFactory io) {
    super(parent, executor, io);
  }

  /** Call only from a task, because the I/O handler is not reentrant. */
  void poll() {
    ioHandler().run(AT_ONCE);
  }
}
