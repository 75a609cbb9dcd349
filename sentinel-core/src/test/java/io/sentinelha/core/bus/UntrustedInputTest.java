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

  private static final Limits HURRIED =
      new Limits(
          Duration.ofMillis(300),
          Station.QUICK.keepAlive(),
          Station.QUICK.silentTurns(),
          Station.QUICK.firstRetry(),
          Station.QUICK.longestRetry(),
          4,
          Station.QUICK.mostQueued());

  private static Socket connect(Station station) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), station.name().port());
    socket.setSoTimeout((int) Station.PATIENCE.toMillis());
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

  private static void passes(Relay.Hand hand) throws IOException {
    Station.Plan plan = Station.named("b");
    try (Station b = plan.start();
        Relay relay = new Relay(plan.name(), hand);
        Station a = Station.named("a").finder(relay.finder()).start()) {
      a.tell(b, "first");
      await().atMost(Station.PATIENCE).until(() -> b.bus.refused() == 1);
      AtomicInteger more = new AtomicInteger();
      await() // What is sent before the end is noticed is lost.
          .atMost(Station.PATIENCE)
          .until(
              () -> {
                a.tell(b, "more " + more.incrementAndGet());
                return b.heard.stream().anyMatch(message -> message.startsWith("a: more"));
              });
      assertThat(b.heard).doesNotHaveDuplicates();
    }
  }

  @Test
  void aRepeatedFrameEndsTheConnection() throws IOException {
    passes((number, frame) -> number == 2 ? List.of(frame, frame) : List.of(frame));
  }

  @Test
  void aChangedFrameEndsTheConnection() throws IOException {
    passes(
        (number, frame) -> {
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
    passes(
        (number, frame) ->
            List.of(number == 2 ? new byte[Bus.LONGEST_MESSAGE + Seal.OVERHEAD + 1] : frame));
  }

  @Test
  void aConnectionOnWhichNothingMoreComesIsReplaced() throws IOException {
    Limits strict =
        new Limits(
            Station.QUICK.greeting(),
            Duration.ofMillis(50),
            40,
            Station.QUICK.firstRetry(),
            Station.QUICK.longestRetry(),
            Station.QUICK.mostUnproved(),
            Station.QUICK.mostQueued());
    Station.Plan plan = Station.named("b").limits(strict);
    try (Station b = plan.start();
        Relay relay =
            new Relay(plan.name(), (number, frame) -> number > 2 ? List.of() : List.of(frame));
        Station a = Station.named("a").finder(relay.finder()).start()) {
      a.tell(b, "first");
      b.awaitHeard("a: first");
      await()
          .atMost(Station.PATIENCE)
          .until(
              () -> {
                a.tell(b, "second");
                return b.heard.contains("a: second");
              });
      assertThat(b.bus.refused()).isZero();
    }
  }

  @Test
  void garbageClosesTheConnection() throws IOException {
    try (Station b = Station.named("b").start()) {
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
    try (Station b = Station.named("b").start();
        Socket socket = connect(b)) {
      new DataOutputStream(socket.getOutputStream()).writeInt(Limits.LONGEST_UNPROVED + 1);
      assertThat(isClosed(socket)).isTrue();
    }
  }

  @Test
  void aSilentClientIsDisconnected() throws IOException {
    try (Station b = Station.named("b").limits(HURRIED).start();
        Socket socket = connect(b)) {
      assertThat(isClosed(socket)).isTrue();
      assertThat(b.bus.refused()).isEqualTo(1);
    }
  }

  @Test
  void idleConnectionsDoNotLockOutAMember() throws IOException {
    List<Socket> waiting = new ArrayList<>();
    Station.Plan plan = Station.named("b");
    Limits patient =
        new Limits(
            Station.PATIENCE,
            Station.QUICK.keepAlive(),
            Station.QUICK.silentTurns(),
            Station.QUICK.firstRetry(),
            Station.QUICK.longestRetry(),
            HURRIED.mostUnproved(),
            Station.QUICK.mostQueued());
    try (Station b = plan.limits(patient).start();
        Station a = Station.named("a").start()) {
      for (int i = 0; i < 3 * patient.mostUnproved(); i++) {
        waiting.add(connect(b));
      }
      a.tell(b, "hello");
      b.awaitHeard("a: hello");
      assertThat(isClosed(waiting.get(0))).isTrue();
    } finally {
      for (Socket socket : waiting) {
        socket.close();
      }
    }
  }
}
