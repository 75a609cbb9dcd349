package io.sentinelha.it.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sentinel HA and redis-sentinel reply to the same requests with the same bytes, except for what
 * {@link ReplyMasking} removes and {@link Deviation} lists.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ContractTest {

  private SharedGroup twins;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    twins = SharedGroup.start(directory);
  }

  @AfterAll
  void end() {
    twins.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void inspectionAnswersTheSame(int protocol) throws IOException {
    assertSame(protocol, ContractRequests.INSPECTION);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void globalSettingsAnswerTheSame(int protocol) throws IOException {
    assertSame(protocol, ContractRequests.CONFIG);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void debuggingAnswersTheSame(int protocol) throws IOException {
    assertSame(protocol, ContractRequests.DEBUG);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void peerQueriesAreAnsweredTheSame(int protocol) throws IOException {
    assertSame(protocol, ContractRequests.PEER_QUERIES);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void mastersAreAddedResetAndRemovedTheSame(int protocol) throws IOException {
    assertSame(protocol, ContractRequests.MONITORING);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void settingsOfAMasterAnswerTheSame(int protocol) throws IOException {
    assertSame(protocol, ContractRequests.SETTINGS);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void otherCommandsAnswerTheSame(int protocol) throws IOException {
    assertSame(protocol, ContractRequests.OTHERS);
  }

  @Test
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
