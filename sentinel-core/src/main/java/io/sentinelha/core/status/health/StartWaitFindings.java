package io.sentinelha.core.status.health;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.health.StartWaits.Wait;
import io.sentinelha.core.status.health.StartWaits.WaitingNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports the data nodes that this supervisor makes wait before they start. */
final class StartWaitFindings {

  private StartWaitFindings() {}

  static List<Finding> of(MasterFacts facts) {
    Map<Wait, List<WaitingNode>> byAnswer = new LinkedHashMap<>();
    for (WaitingNode node : facts.readings().waiting()) {
      byAnswer.computeIfAbsent(node.answer(), any -> new ArrayList<>()).add(node);
    }
    return byAnswer.values().stream().map(StartWaitFindings::finding).toList();
  }

  /**
   * While the master waits for an operator, neither DNS nor a firewall is the cause of an outage.
   */
  static Finding explain(MasterFacts facts, Finding finding) {
    Endpoint master = facts.master().node().address();
    return facts.readings().waiting().stream()
        .filter(entry -> FindingCode.OUTAGE.is(finding) && entry.node().equals(master))
        .map(WaitingNode::answer)
        .filter(wait -> !wait.remedy().isEmpty())
        .findAny()
        .map(wait ->
            FindingCode.OUTAGE
                .critical("master " + master + " has not started: " + wait.cause(), wait.remedy())
                .causing(Finding.Impact.OUTAGE)
                .from(facts.master().node().downSince()))
        .orElse(finding);
  }

  private static Finding finding(List<WaitingNode> nodes) {
    WaitingNode first = nodes.get(0);
    String names = nodes.stream().map(entry -> entry.node().toString()).collect(joining(" and "));
    String remedy = first.answer().remedy();
    return FindingCode.START_WAITS
        .warning(
            names + " may not start yet: " + first.answer().cause(),
            remedy.isEmpty() ? "remove that cause; a node starts as soon as it may" : remedy)
        .about(first.node())
        .from(first.firstAt());
  }
}
