package io.sentinelha.core.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Modified or unauthenticated input is never delivered, and does not block members. */
final class UntrustedInputTest {

  private static final BusLimits HURRIED =
      new BusLimits(
          Duration.ofMillis(300),
          BusTestNode.QUICK.keepAlive(),
          BusTestNode.QUICK.idleIntervals(),
          BusTestNode.QUICK.firstRetry(),
          BusTestNode.QUICK.longestRetry(),
          4,
          BusTestNode.QUICK.maxQueuedBytes());

  private static Socket connect(BusTestNode station) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), station.name().port());
    socket.setSoTimeout((int) BusTestNode.TIMEOUT.toMillis());
    return socket;
  }

  /** Whether the other end closed the connection without sending anything. */
  private static boolean isClosed(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() < 0;
    } catch (SocketException e) {
      return true; // It was reset: the other end had not read everything.
    }
  }

  private static void passes(TamperingProxy.FrameFilter hand) throws IOException {
    BusTestNode.Plan plan = BusTestNode.named("b");
    try (BusTestNode b = plan.start();
        TamperingProxy relay = new TamperingProxy(plan.name(), hand);
        BusTestNode a = BusTestNode.named("a").finder(relay.finder()).start()) {
      a.send(b, "first");
      await().atMost(BusTestNode.TIMEOUT).until(() -> b.bus.refused() == 1);
      AtomicInteger more = new AtomicInteger();
      await() // What is sent before the end is noticed is lost.
          .atMost(BusTestNode.TIMEOUT)
          .until(() -> {
            a.send(b, "more " + more.incrementAndGet());
            return b.received.stream().anyMatch(message -> message.startsWith("a: more"));
          });
      assertThat(b.received).doesNotHaveDuplicates();
    }
  }

  @Test
  void aRepeatedFrameEndsTheConnection() throws IOException {
    passes((number, frame) -> number == 2 ? List.of(frame, frame) : List.of(frame));
  }

  @Test
  void aChangedFrameEndsTheConnection() throws IOException {
    passes((number, frame) -> {
      if (number == 2) {
        frame[Long.BYTES] ^= 1;
      }
      return List.of(frame);
    });
  }

  @Test
  void aMissingFrameEndsTheConnection() throws IOException {
    passes((number, frame) -> number == 2 ? List.of() : List.of(frame));
  }

  @Test
  void tooLongAFrameEndsTheConnection() throws IOException {
    passes((number, frame) ->
        List.of(
            number == 2 ? new byte[ClusterBus.MAX_MESSAGE_BYTES + FrameMac.OVERHEAD + 1] : frame));
  }

  @Test
  void aConnectionOnWhichNothingMoreComesIsReplaced() throws IOException {
    BusLimits strict =
        new BusLimits(
            BusTestNode.QUICK.handshake(),
            Duration.ofMillis(50),
            40,
            BusTestNode.QUICK.firstRetry(),
            BusTestNode.QUICK.longestRetry(),
            BusTestNode.QUICK.maxUnauthenticated(),
            BusTestNode.QUICK.maxQueuedBytes());
    BusTestNode.Plan plan = BusTestNode.named("b").limits(strict);
    try (BusTestNode b = plan.start();
        TamperingProxy relay =
            new TamperingProxy(
                plan.name(), (number, frame) -> number > 2 ? List.of() : List.of(frame));
        BusTestNode a = BusTestNode.named("a").finder(relay.finder()).start()) {
      a.send(b, "first");
      b.awaitReceived("a: first");
      await()
          .atMost(BusTestNode.TIMEOUT)
          .until(() -> {
            a.send(b, "second");
            return b.received.contains("a: second");
          });
      assertThat(b.bus.refused()).isZero();
    }
  }

  @Test
  void garbageClosesTheConnection() throws IOException {
    try (BusTestNode b = BusTestNode.named("b").start()) {
      for (String garbage : List.of("GET / HTTP/1.1\r\n\r\n", "\0\0\0\5hello", "\0\0\0\0")) {
        try (Socket socket = connect(b)) {
          socket.getOutputStream().write(garbage.getBytes(StandardCharsets.US_ASCII));
          assertThat(isClosed(socket)).as(garbage).isTrue();
        }
      }
      assertThat(b.bus.refused()).isEqualTo(3);
    }
  }

  @Test
  void anUnauthenticatedClientCannotSendLongFrames() throws IOException {
    try (BusTestNode b = BusTestNode.named("b").start();
        Socket socket = connect(b)) {
      new DataOutputStream(socket.getOutputStream())
          .writeInt(BusLimits.MAX_HANDSHAKE_FRAME_BYTES + 1);
      assertThat(isClosed(socket)).isTrue();
    }
  }

  @Test
  void aSilentClientIsDisconnected() throws IOException {
    try (BusTestNode b = BusTestNode.named("b").limits(HURRIED).start();
        Socket socket = connect(b)) {
      assertThat(isClosed(socket)).isTrue();
      assertThat(b.bus.refused()).isEqualTo(1);
    }
  }

  @Test
  void idleConnectionsDoNotLockOutAMember() throws IOException {
    List<Socket> waiting = new ArrayList<>();
    BusTestNode.Plan plan = BusTestNode.named("b");
    BusLimits patient =
        new BusLimits(
            BusTestNode.TIMEOUT,
            BusTestNode.QUICK.keepAlive(),
            BusTestNode.QUICK.idleIntervals(),
            BusTestNode.QUICK.firstRetry(),
            BusTestNode.QUICK.longestRetry(),
            HURRIED.maxUnauthenticated(),
            BusTestNode.QUICK.maxQueuedBytes());
    try (BusTestNode b = plan.limits(patient).start();
        BusTestNode a = BusTestNode.named("a").start()) {
      for (int i = 0; i < 3 * patient.maxUnauthenticated(); i++) {
        waiting.add(connect(b));
      }
      a.send(b, "hello");
      b.awaitReceived("a: hello");
      assertThat(isClosed(waiting.get(0))).isTrue();
    } finally {
      for (Socket socket : waiting) {
        socket.close();
      }
    }
  }
}
