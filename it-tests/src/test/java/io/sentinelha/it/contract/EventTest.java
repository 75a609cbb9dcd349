package io.sentinelha.it.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscribers receive the same events, in the same order, as from redis-sentinel. */
@SharesCores
final class EventTest {

  private static final List<String> COMMANDS =
      List.of(
          "sentinel monitor m2 127.0.0.1 0 1",
          "sentinel monitor m2 127.0.0.1 0 1",
          "sentinel monitor 'm 3' ::1 0 7",
          "sentinel set m2 quorum 3 parallel-syncs 2 DOWN-after-milliseconds 7",
          "sentinel set m2 quorum 3 nosuch 2 parallel-syncs 2",
          "sentinel set m2 auth-pass secret auth-user me",
          "sentinel set m2 rename-command CONFIG config2",
          "sentinel set m2 master-reboot-down-after-period 9",
          "sentinel set m2 notification-script /nosuch",
          "sentinel reset m2",
          "sentinel reset 'm 3'",
          "sentinel reset nosuch",
          "sentinel flushconfig",
          "sentinel config set announce-port 0",
          "sentinel remove m2",
          "sentinel remove 'm 3'",
          "sentinel remove m2");

  private static final String LAST = "sentinel set mymaster failover-timeout 60001";

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void commandsPublishTheSameEvents(int protocol, @TempDir Path directory) throws IOException {
    try (SharedGroup twins = SharedGroup.start(directory)) {
      String expected = announcements(twins.real, protocol);
      assertThat(announcements(twins.ours, protocol)).isEqualTo(expected);
    }
  }

  private static String announcements(ComparedSupervisor side, int protocol) throws IOException {
    try (RawClient subscriber = side.open();
        RawClient orders = side.open()) {
      subscriber.callInline("hello " + protocol);
      String received = subscriber.callInline("subscribe +set -monitor");
      received += subscriber.callInline("psubscribe [+-]monitor +reset*");
      for (String order : COMMANDS) {
        orders.callInline(order);
      }
      orders.callInline(LAST);
      received += subscriber.takeUntil("failover-timeout 60001\r\n");
      return side.masking().apply(received);
    }
  }

  /** Sentinel HA converts the old master at once; redis-sentinel does so after ten seconds. */
  private static final String AT_ONCE =
      "+convert-to-slave slave 127.0.0.1:<port 1> 127.0.0.1 <port 1> @ mymaster 127.0.0.1 <port 2>";

  /** Compares all events of a manual failover, except those that depend on polling times. */
  @Test
  void aFailoverPublishesTheSameEvents(@TempDir Path directory) throws IOException {
    try (SeparateGroups pair = SeparateGroups.start(directory)) {
      List<String> expected = failover(pair.real);
      List<String> events = failover(pair.ours);

      assertThat(expected).doesNotContain(AT_ONCE);
      assertThat(events).contains(AT_ONCE);
      events.remove(AT_ONCE);
      assertThat(events).isEqualTo(expected);
    }
  }

  private static List<String> failover(LoneSupervisor solo) throws IOException {
    // Only the other replica can be chosen.
    try (RawClient replica = new RawClient(solo.group.servers().get(2).port)) {
      replica.callInline("config set replica-priority 0");
    }
    solo.awaitReply("sentinel replicas mymaster", "slave-priority|$1|0|");
    List<String> events = new ArrayList<>(solo.take("sentinel failover mymaster").events());
    if (events.stream().noneMatch(event -> event.startsWith("+switch-master"))) {
      events.addAll(solo.takeWith("+switch-master"));
    }
    return events;
  }
}
