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
final class MessagesTest {

  /** Ignores unreachable nodes. */
  private interface Listener extends Bus.Owner {
    @Override
    default void unreachable(NodeName node, String why) {
      throw new AssertionError(why);
    }
  }

  private static Bus open(Station.Plan plan, Listener listener) throws IOException {
    Bus bus = new Bus(plan.settings(), List.of(plan.name().host()), Optional.empty(), listener);
    bus.open();
    return bus;
  }

  @Test
  void aConnectionCarriesMessagesInBothDirections() throws IOException {
    try (Station a = Station.named("a").start();
        Station b = Station.named("b").start()) {
      a.tell(b, "hello");
      b.awaitHeard("a: hello");
      b.tell(a, "hello yourself");
      a.awaitHeard("b: hello yourself");
      assertThat(a.unreachable).isEmpty();
      assertThat(b.unreachable).isEmpty();
    }
  }

  @Test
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
    Station.Plan b = Station.named("b");
    try (Station a = Station.named("a").start();
        Bus there = open(b, listener)) {
      IntStream.range(0, count)
          .forEach(i -> a.bus.send(b.name(), ByteBuffer.allocate(20).putInt(i).array()));
      await().atMost(Station.PATIENCE).until(() -> next.get() >= count);
      assertThat(wrong).isEmpty();
      assertThat(there.refused()).isZero();
    }
  }

  @Test
  void aMessageAboveTheSizeLimitIsRejected() throws IOException {
    AtomicReference<byte[]> heard = new AtomicReference<>(new byte[0]);
    byte[] message = new byte[Bus.LONGEST_MESSAGE];
    new Random(1).nextBytes(message);
    Station.Plan b = Station.named("b");
    try (Station a = Station.named("a").start();
        Bus there = open(b, (from, bytes) -> heard.set(bytes))) {
      a.bus.send(b.name(), message);
      await().atMost(Station.PATIENCE).until(() -> Objects.requireNonNull(heard.get()).length > 0);
      assertThat(Arrays.equals(heard.get(), message)).isTrue();
      assertThatIllegalArgumentException()
          .isThrownBy(() -> a.bus.send(b.name(), new byte[Bus.LONGEST_MESSAGE + 1]))
          .withMessage("a message of 16777217 bytes exceeds the limit of 16777216");
      assertThat(there.refused()).isZero();
    }
  }

  @Test
  @Slow
  void simultaneousConnectsDeliverEachMessageOnce() throws IOException {
    List<String> words = IntStream.range(0, 500).mapToObj(Integer::toString).toList();
    for (int round = 0; round < 20; round++) {
      try (Station a = Station.named("a").start();
          Station b = Station.named("b").start()) {
        words.forEach(
            word -> {
              a.tell(b, word);
              b.tell(a, word);
            });
        await().atMost(Station.PATIENCE).until(() -> a.heard.size() >= 500);
        await().atMost(Station.PATIENCE).until(() -> b.heard.size() >= 500);
        assertThat(a.heard)
            .containsExactlyInAnyOrderElementsOf(words.stream().map(w -> "b: " + w).toList());
        assertThat(b.heard)
            .containsExactlyInAnyOrderElementsOf(words.stream().map(w -> "a: " + w).toList());
      }
    }
  }

  @Test
  void aNodeThatComesBackIsFoundAgain() throws IOException {
    Station.Plan plan = Station.named("b");
    try (Station a = Station.named("a").start()) {
      try (Station b = plan.start()) {
        a.tell(b, "one");
        b.awaitHeard("a: one");
      }
      assertThat(a.awaitReason()).contains("refuses connections");
      a.tell(plan.name(), "two");
      try (Station b = plan.start()) {
        b.awaitHeard("a: two");
        a.tell(b, "three");
        b.awaitHeard("a: three");
        assertThat(b.heard).containsExactly("a: two", "a: three");
      }
    }
  }

  @Test
  void whenTooManyWaitTheOldestAreDropped() throws IOException {
    Limits limits =
        new Limits(
            Station.QUICK.greeting(),
            Station.QUICK.keepAlive(),
            Station.QUICK.silentTurns(),
            Station.QUICK.firstRetry(),
            Station.QUICK.longestRetry(),
            Station.QUICK.mostUnproved(),
            3 * (1 + Outbox.COST));
    Station.Plan plan = Station.named("b");
    try (Station a = Station.named("a").limits(limits).start()) {
      List.of("1", "2", "3", "4", "5").forEach(message -> a.tell(plan.name(), message));
      a.awaitReason();
      try (Station b = plan.start()) {
        b.awaitHeard("a: 5");
        assertThat(b.heard).containsExactly("a: 3", "a: 4", "a: 5");
      }
    }
  }

  @Test
  void forgetFlushesQueuedMessages() throws IOException {
    try (Station a = Station.named("a").start();
        Station b = Station.named("b").start()) {
      a.tell(b, "hello");
      b.awaitHeard("a: hello");
      a.tell(b, "farewell");
      a.bus.forget(b.name());
      b.awaitHeard("a: farewell");
      b.tell(a, "wait"); // It may still call.
      a.awaitHeard("b: wait");
    }
  }

  @Test
  void aNodeThatWasForgottenIsANewOne() throws IOException {
    NodeName nobody = Station.named("nobody").name();
    try (Station a = Station.named("a").start()) {
      a.tell(nobody, "hello");
      a.awaitReason();
      a.bus.forget(nobody);
      a.tell(nobody, "hello");
      await().atMost(Station.PATIENCE).until(() -> a.unreachable.size() == 2);
    }
  }

  @Test
  @NeedsLinux
  void overIpv6() throws IOException {
    try (Station a = Station.at("a", "::1").start();
        Station b = Station.at("b", "::1").start()) {
      a.tell(b, "hello");
      b.awaitHeard("a: hello");
    }
  }

  @Test
  void rejectsEmptyMessagesAndMessagesToItself() throws IOException {
    try (Station a = Station.named("a").start()) {
      assertThatIllegalArgumentException().isThrownBy(() -> a.tell(a, "hello"));
      assertThatIllegalArgumentException().isThrownBy(() -> a.tell(Station.named("b").name(), ""));
    }
  }
}
