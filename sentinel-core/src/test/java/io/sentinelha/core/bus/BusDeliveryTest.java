package io.sentinelha.core.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Messages between two nodes arrive once, complete and in order. */
final class BusDeliveryTest {

  /** Ignores unreachable nodes. */
  private interface Listener extends ClusterBus.Owner {
    @Override
    default void unreachable(NodeName node, String why) {
      throw new AssertionError(why);
    }
  }

  private static ClusterBus open(BusTestNode.Plan plan, Listener listener) throws IOException {
    ClusterBus bus =
        new ClusterBus(plan.settings(), List.of(plan.name().host()), Optional.empty(), listener);
    bus.open();
    return bus;
  }

  @Test
  void aConnectionCarriesMessagesInBothDirections() throws IOException {
    try (BusTestNode a = BusTestNode.named("a").start();
        BusTestNode b = BusTestNode.named("b").start()) {
      a.send(b, "hello");
      b.awaitReceived("a: hello");
      b.send(a, "hello yourself");
      a.awaitReceived("b: hello yourself");
      assertThat(a.unreachable).isEmpty();
      assertThat(b.unreachable).isEmpty();
    }
  }

  @Test
  @Slow
  void aHundredThousandArriveInOrder() throws IOException {
    int count = 100_000;
    AtomicInteger next = new AtomicInteger();
    List<String> wrong = new ArrayList<>();
    Listener listener =
        (from, message) -> {
          int number = ByteBuffer.wrap(message).getInt();
          if (number != next.getAndIncrement()) {
            wrong.add(number + " came as number " + next.get());
          }
        };
    BusTestNode.Plan b = BusTestNode.named("b");
    try (BusTestNode a = BusTestNode.named("a").start();
        ClusterBus there = open(b, listener)) {
      IntStream.range(0, count)
          .forEach(i -> a.bus.send(b.name(), ByteBuffer.allocate(20).putInt(i).array()));
      await().atMost(BusTestNode.TIMEOUT).until(() -> next.get() >= count);
      assertThat(wrong).isEmpty();
      assertThat(there.refused()).isZero();
    }
  }

  @Test
  @Slow
  void aMessageAboveTheSizeLimitIsRejected() throws IOException {
    AtomicReference<byte[]> heard = new AtomicReference<>(new byte[0]);
    byte[] message = new byte[ClusterBus.MAX_MESSAGE_BYTES];
    new Random(1).nextBytes(message);
    BusTestNode.Plan b = BusTestNode.named("b");
    try (BusTestNode a = BusTestNode.named("a").start();
        ClusterBus there = open(b, (from, bytes) -> heard.set(bytes))) {
      a.bus.send(b.name(), message);
      await()
          .atMost(BusTestNode.TIMEOUT)
          .until(() -> Objects.requireNonNull(heard.get()).length > 0);
      assertThat(Arrays.equals(heard.get(), message)).isTrue();
      assertThatIllegalArgumentException()
          .isThrownBy(() -> a.bus.send(b.name(), new byte[ClusterBus.MAX_MESSAGE_BYTES + 1]))
          .withMessage("a message of 16777217 bytes exceeds the limit of 16777216");
      assertThat(there.refused()).isZero();
    }
  }

  @Test
  @Slow
  void simultaneousConnectsDeliverEachMessageOnce() throws IOException {
    List<String> words = IntStream.range(0, 500).mapToObj(Integer::toString).toList();
    for (int round = 0; round < 20; round++) {
      try (BusTestNode a = BusTestNode.named("a").start();
          BusTestNode b = BusTestNode.named("b").start()) {
        words.forEach(word -> {
          a.send(b, word);
          b.send(a, word);
        });
        await().atMost(BusTestNode.TIMEOUT).until(() -> a.received.size() >= 500);
        await().atMost(BusTestNode.TIMEOUT).until(() -> b.received.size() >= 500);
        assertThat(a.received)
            .containsExactlyInAnyOrderElementsOf(words.stream().map(w -> "b: " + w).toList());
        assertThat(b.received)
            .containsExactlyInAnyOrderElementsOf(words.stream().map(w -> "a: " + w).toList());
      }
    }
  }

  @Test
  void aNodeThatComesBackIsFoundAgain() throws IOException {
    BusTestNode.Plan plan = BusTestNode.named("b");
    try (BusTestNode a = BusTestNode.named("a").start()) {
      try (BusTestNode b = plan.start()) {
        a.send(b, "one");
        b.awaitReceived("a: one");
      }
      assertThat(a.awaitReason()).contains("refuses connections");
      a.send(plan.name(), "two");
      try (BusTestNode b = plan.start()) {
        b.awaitReceived("a: two");
        a.send(b, "three");
        b.awaitReceived("a: three");
        assertThat(b.received).containsExactly("a: two", "a: three");
      }
    }
  }

  @Test
  void whenTooManyWaitTheOldestAreDropped() throws IOException {
    BusLimits limits =
        new BusLimits(
            BusTestNode.QUICK.handshake(),
            BusTestNode.QUICK.keepAlive(),
            BusTestNode.QUICK.idleIntervals(),
            BusTestNode.QUICK.firstRetry(),
            BusTestNode.QUICK.longestRetry(),
            BusTestNode.QUICK.maxUnauthenticated(),
            3 * (1 + PeerSendQueue.COST));
    BusTestNode.Plan plan = BusTestNode.named("b");
    try (BusTestNode a = BusTestNode.named("a").limits(limits).start()) {
      List.of("1", "2", "3", "4", "5").forEach(message -> a.send(plan.name(), message));
      a.awaitReason();
      try (BusTestNode b = plan.start()) {
        b.awaitReceived("a: 5");
        assertThat(b.received).containsExactly("a: 3", "a: 4", "a: 5");
      }
    }
  }

  @Test
  void forgetFlushesQueuedMessages() throws IOException {
    try (BusTestNode a = BusTestNode.named("a").start();
        BusTestNode b = BusTestNode.named("b").start()) {
      a.send(b, "hello");
      b.awaitReceived("a: hello");
      a.send(b, "farewell");
      a.bus.forget(b.name());
      b.awaitReceived("a: farewell");
      b.send(a, "wait"); // It may still call.
      a.awaitReceived("b: wait");
    }
  }

  @Test
  void aNodeThatWasForgottenIsANewOne() throws IOException {
    NodeName nobody = BusTestNode.named("nobody").name();
    try (BusTestNode a = BusTestNode.named("a").start()) {
      a.send(nobody, "hello");
      a.awaitReason();
      a.bus.forget(nobody);
      a.send(nobody, "hello");
      await().atMost(BusTestNode.TIMEOUT).until(() -> a.unreachable.size() == 2);
    }
  }

  @Test
  @NeedsLinux
  void overIpv6() throws IOException {
    try (BusTestNode a = BusTestNode.at("a", "::1").start();
        BusTestNode b = BusTestNode.at("b", "::1").start()) {
      a.send(b, "hello");
      b.awaitReceived("a: hello");
    }
  }

  @Test
  void rejectsEmptyMessagesAndMessagesToItself() throws IOException {
    try (BusTestNode a = BusTestNode.named("a").start()) {
      assertThatIllegalArgumentException().isThrownBy(() -> a.send(a, "hello"));
      assertThatIllegalArgumentException()
          .isThrownBy(() -> a.send(BusTestNode.named("b").name(), ""));
    }
  }
}
