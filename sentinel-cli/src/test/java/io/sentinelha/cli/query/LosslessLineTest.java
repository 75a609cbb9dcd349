package io.sentinelha.cli.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.JsonReplies;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One line merges the verdicts of a group's two supervisors. */
final class LosslessLineTest {

  private static final GroupStatus UNSURE_OF_A =
      report("lossless", "unverified", "lossless-unverified", "A");

  private static GroupStatus report(String level, String state, String code, String subject) {
    String json =
        """
        {"voters": 2, "settings": {"write-safety": "%s"}, "health": {"lossless": "%s"},
         "findings": [{"code": "%s", "subject": "%s", "text": "the cause"}]}
        """;
    return JsonReplies.read(json.formatted(level, state, code, subject), GroupStatus.class, "test");
  }

  private static String lineWith(GroupStatus other) {
    return LosslessLine.of(List.of(UNSURE_OF_A, other)).orElseThrow();
  }

  @Test
  void aConditionIsUnverifiedOnlyIfNoSupervisorHasCheckedIt() {
    assertThat(lineWith(UNSURE_OF_A)).endsWith("unverified: A");
    assertThat(lineWith(report("lossless", "unverified", "lossless-unverified", "B")))
        .isEqualTo("lossless: in effect");
  }

  @Test
  void oneSupervisorsObjectionOrLowerLevelEndsTheGuarantee() {
    assertThat(lineWith(report("lossless", "not-in-effect", "lossless-start-role", "A")))
        .isEqualTo("lossless: NOT in effect: the cause");
    assertThat(lineWith(report("guarded", "", "one-host", ""))).contains("NOT in effect");
  }

  @Test
  void anEarlierReleaseVerifiesNothing() {
    assertThat(lineWith(report("lossless", "", "one-host", "")))
        .endsWith("unverified: A, the supervisors that gave no verdict");
  }
}
