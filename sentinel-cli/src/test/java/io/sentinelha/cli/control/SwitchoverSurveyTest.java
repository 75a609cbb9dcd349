package io.sentinelha.cli.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.JsonReplies;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.switchover.SwitchoverPlan;
import io.sentinelha.core.status.Remedy;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The command's plans for a group whose preferred replica is connected, but behind. */
final class SwitchoverSurveyTest {

  private static final Endpoint BEHIND = new Endpoint("behind", 1);
  private static final Endpoint CURRENT = new Endpoint("current", 1);

  private static SwitchoverPlan plan(String zoneOfCurrent, String arguments) {
    GroupStatus group =
        JsonReplies.read(
            """
            {"name": "m", "address": "master:1", "settings": {"zone-policy": "none"},
             "findings": [{"code": "replica-behind", "subject": "behind:1", "text": "stalled", "remedy": "wait"}],
             "nodes": [
              {"address": "master:1", "zone": "a", "state": "ok", "priority": 100, "lagBytes": null},
              {"address": "behind:1", "zone": "b", "state": "ok", "priority": 1, "lagBytes": 900},
              {"address": "current:1", "zone": "%s", "state": "ok", "priority": 100, "lagBytes": 0}]}
            """
                .formatted(zoneOfCurrent),
            GroupStatus.class,
            "the supervisor");
    SwitchoverCommand command = new SwitchoverCommand();
    new CommandLine(command).parseArgs(arguments.split(" "));
    return SwitchoverPlan.of(
        command.wanted(),
        new SwitchoverSurvey(group, List.of(), Set.of(BEHIND, CURRENT))
            .facts(finding -> Remedy.of(finding.path("remedy").asString())));
  }

  @Test
  void aZonesReplicaThatConfirmsWritesBeatsABetterPriority() {
    assertThat(plan("b", "m --zone b").target()).contains(CURRENT);
  }

  @Test
  void aZoneIsRefusedIfItsOnlyReplicaIsBehind() {
    assertThat(plan("c", "m --zone b").refusalText()).contains("stalled", "to do: wait");
    assertThat(plan("c", "m --zone b --force").target()).contains(BEHIND);
  }

  @Test
  void aReplicaThatTheOperatorNamesMayTryToCatchUp() {
    SwitchoverPlan plan = plan("c", "m --to behind:1");

    assertThat(plan.target()).contains(BEHIND);
    assertThat(plan.warnings()).hasSize(1);
  }
}
