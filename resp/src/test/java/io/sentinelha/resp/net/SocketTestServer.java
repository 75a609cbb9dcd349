package io.sentinelha.resp.net;

import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.DeferredReply;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.resp.server.PipelinedReply;
import io.sentinelha.resp.server.ServerIdentity;
import io.sentinelha.resp.standin.StandIn;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.function.Executable;

/** A test server with commands that fail, defer their replies, or send large replies. */
final class SocketTestServer implements AutoCloseable {

  private static final ServerIdentity IDENTITY =
      new ServerIdentity("7.0.15", "sentinel", Optional.empty());

  private final IoEventLoopGroup group = EventLoops.create(1, "test");
  private final BlockingQueue<DeferredReply> promises = new LinkedBlockingQueue<>();
  private final BlockingQueue<PipelinedReply> open = new LinkedBlockingQueue<>();
  private final Semaphore held = new Semaphore(0);
  private final Semaphore released = new Semaphore(0);
  private final StandIn server;

  SocketTestServer() throws ListenException {
    this(Map.of());
  }

  /**
   * Starts a server on an ephemeral port.
   *
   * @param settings directives by name
   */
  SocketTestServer(Map<String, String> settings) throws ListenException {
    server = new StandIn(group, IDENTITY, settings, this::register);
  }

  private void register(CommandRegistry registry) {
    registry
        .line("echo|2|fast|0 0 0||||connection|1.0.0||Answers the message")
        .line("later|-1||0 0 0||||connection|1.0.0||Answers when somebody gives the reply")
        .line("soon|-1||0 0 0||||connection|1.0.0||Answers later, and lets the next ones run")
        .line("last|-1||0 0 0||||connection|1.0.0||Answers like later, and ends the connection")
        .line("fail|-1||0 0 0||||connection|1.0.0||Fails")
        .line("hold|-1||0 0 0||||connection|1.0.0||Blocks the event loop")
        .on(
            "hold",
            call -> {
              held.release();
              released.acquireUninterruptibly();
              call.reply().ok();
            })
        .on("echo", call -> call.reply().bulk(call.args().bytes(1)))
        .on("later", call -> promises.add(call.defer()))
        .on("soon", call -> open.add(call.deferPipelined()))
        .on(
            "last",
            call -> {
              promises.add(call.defer());
              call.client().closeAfterReply();
            })
        .on(
            "fail",
            call -> {
              throw new IllegalStateException("choked on " + call.args().text(1));
            });
  }

  /** Waits until HOLD blocks the event loop, runs the action, and lets the loop continue. */
  void whileHeld(Executable action) throws Throwable {
    try {
      if (!held.tryAcquire(10, TimeUnit.SECONDS)) {
        throw new AssertionError("HOLD was not run");
      }
      action.execute();
    } finally {
      released.release();
    }
  }

  /** The next reply that blocks its client. */
  DeferredReply promise() throws InterruptedException {
    return next(promises);
  }

  /** The next reply that lets its client continue. */
  PipelinedReply openReply() throws InterruptedException {
    return next(open);
  }

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    T next = queue.poll(10, TimeUnit.SECONDS);
    if (next == null) {
      throw new AssertionError("nothing was put off");
    }
    return next;
  }

  RawClient client() throws IOException {
    return new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
  }

  @Override
  public void close() {
    server.close();
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
