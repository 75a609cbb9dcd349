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
    return JsonReplies.read(
        """
        {"voters": 2, "settings": {"write-safety": "%s"}, "health": {"lossless": "%s"},
         "findings": [{"code": "%s", "subject": "%s", "text": "the cause"}]}
        """
            .formatted(level, state, code, subject),
        GroupStatus.class,
        "test");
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
  void theReplicaSetsLineCountsItsMembers() {
    String json =
        """
        {"replicaSet": {"members": ["a:1", "b:1", "c:1"], "inSync": 2, "toleratedFailures": 0,
                        "whyMembersStay": "a proxy is old"}}
        """;

    assertThat(LosslessLine.ofReplicaSet(JsonReplies.read(json, GroupStatus.class, "test")))
        .contains(
            "replica set: 2 of 3 members in sync; no member can leave, because a proxy is old");
    assertThat(LosslessLine.ofReplicaSet(UNSURE_OF_A)).isEmpty();
  }

  @Test
  void aSupervisorWithoutAVerdictVerifiesNothing() {
    assertThat(lineWith(report("lossless", "", "one-host", "")))
        .endsWith("unverified: A, the supervisors that gave no verdict");
  }
}
