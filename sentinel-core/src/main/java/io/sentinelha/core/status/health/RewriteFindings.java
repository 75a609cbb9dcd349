package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.NodeFacts.AppendOnlyFile;
import io.sentinelha.core.engine.NodeFacts.Outcome;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import java.util.List;

/** Reports the nodes whose last rewrite of the append-only file failed. They still take writes. */
final class RewriteFindings {

  private RewriteFindings() {}

  static List<Finding> of(MasterFacts facts) {
    return facts
        .master()
        .nodes()
        .filter(node -> !node.isDown())
        .filter(node -> aof(node).isOn() && aof(node).lastRewrite() == Outcome.FAILED)
        .map(node -> finding(facts.commands(), node).about(node.address()))
        .toList();
  }

  private static Finding finding(RemedyCommands commands, NodeView node) {
    String repair =
        "free space on its disk, but delete none of its data files; or fix the error in its log.";
    if (aof(node).hasEmptyBase()) {
      return FindingCode.AOF_REWRITE_FAILED.warning(
          node.address()
              + " cannot write its first append-only file; with appendonly in its configuration"
              + " file, it would restart empty",
          repair + " Do not restart it; it tries again automatically");
    }
    return FindingCode.AOF_REWRITE_FAILED.warning(
        node.address() + " cannot rewrite its append-only file, which keeps growing",
        Remedy.of(repair + " Then run: ").then(commands.redis(node.address(), "BGREWRITEAOF")));
  }

  private static AppendOnlyFile aof(NodeView node) {
    return node.info().persistence().aof();
  }
}
