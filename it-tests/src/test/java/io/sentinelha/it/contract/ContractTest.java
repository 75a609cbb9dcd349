package io.sentinelha.it.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sentinel HA and redis-sentinel reply to the same requests with the same bytes, except for what
 * {@link ReplyMasking} removes and {@link Deviation} lists.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SharesCores
final class ContractTest {

  /** Last, because a reconnection can change the flags after a health check has passed. */
  private static final int RECONNECTS = Order.DEFAULT + 1;

  @AutoClose private SharedGroup twins;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    twins = SharedGroup.start(directory);
  }

  static List<Named<List<String>>> requests() {
    return List.of(
        named("inspection", ContractRequests.INSPECTION),
        named("global settings", ContractRequests.CONFIG),
        named("debugging", ContractRequests.DEBUG),
        named("queries of peers", ContractRequests.PEER_QUERIES),
        named("adding, resetting and removing masters", ContractRequests.MONITORING),
        named("settings of a master", ContractRequests.SETTINGS),
        named("other commands", ContractRequests.OTHERS));
  }

  @ParameterizedTest
  @MethodSource("requests")
  void repliesAreTheSame(List<String> requests) throws IOException {
    assertSame(2, requests);
    assertSame(3, requests);
  }

  @Test
  @Order(RECONNECTS)
  void repliesToLoginSettingsAreTheSame() throws IOException {
    repliesAreTheSame(ContractRequests.LOGIN);
  }

  @Test
  @Order(RECONNECTS)
  void everyDeviationIsNeeded() throws IOException {
    for (Deviation deviation : Deviation.ALL) {
      List<String> answers = twins.answers(deviation.request());
      for (String step : deviation.undo()) {
        twins.answers(step);
      }
      assertThat(answers.get(1)).as(deviation.request()).startsWith(deviation.answer());
      assertThat(answers.get(1))
          .as("not needed any more: %s", deviation)
          .isNotEqualTo(answers.get(0));
    }
  }

  private void assertSame(int protocol, List<String> steps) throws IOException {
    twins.awaitHealthy();
    try (RawClient their = twins.real.open();
        RawClient our = twins.ours.open()) {
      their.callInline("hello " + protocol);
      our.callInline("hello " + protocol);
      for (String step : steps) {
        assertThat(twins.ours.ask(our, step))
            .as("RESP%s: %s", protocol, step)
            .isEqualTo(twins.real.ask(their, step));
      }
    }
  }
}
