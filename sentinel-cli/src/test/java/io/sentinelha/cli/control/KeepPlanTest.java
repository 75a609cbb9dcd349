package io.sentinelha.cli.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.JsonReplies;
import org.junit.jupiter.api.Test;

final class KeepPlanTest {

  private final GroupStatus group =
      JsonReplies.read(
          """
          {"nodes":[
            {"address":"a:1","role":"master","state":"ok","priority":100,"keys":1,
             "replicationId":"0123456789ab","offset":70},
            {"address":"b:1","role":"replica","state":"ok","priority":100,"keys":1,
             "replicationId":"0123456789ab","offset":70},
            {"address":"c:1","role":"replica","state":"unlinked","priority":0,"keys":600},
            {"address":"d:1","role":"replica","state":"down","keys":5},
            {"address":"e:1","role":"replica","state":"unlinked","outside":true}]}
          """,
          GroupStatus.class,
          "test");

  @Test
  void namesTheFateAndTheDataOfEveryNode() {
    assertThat(KeepPlan.of(group, "c:1").lines())
        .containsExactly(
            "  stays       c:1 (600 keys, no position) becomes the master, although its replica-priority is 0",
            "  erased      a:1 (1 key, offset 70 of 01234567) becomes its replica",
            "  erased      b:1 (1 key, offset 70 of 01234567) becomes its replica",
            "  erased      d:1 (DOWN, last seen with 5 keys, no position) becomes its replica when it returns",
            "  left alone  e:1 (data unknown) does not belong to the group");
  }

  @Test
  void theReplicasOfAKeptMasterLoseNothing() {
    assertThat(KeepPlan.of(group, "a:1").lines().stream().map(line -> line.substring(2, 17)))
        .containsExactly(
            "stays       a:1",
            "follows     b:1",
            "erased      c:1",
            "erased      d:1",
            "left alone  e:1");
  }
}
