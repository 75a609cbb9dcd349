package io.sentinelha.core.status.nodeconfig;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import java.util.List;
import java.util.Optional;

/** Reports members of a lossless group on which {@code sync-requires-term} was turned off. */
final class MissingTerms {

  private static final String SETTING = "sync-requires-term";

  private MissingTerms() {}

  static Optional<Finding> of(RemedyCommands commands, List<NodeReplies> nodes) {
    String affected =
        nodes.stream()
            .filter(node -> node.settings().get(SETTING).equals("no") && isMember(node))
            .map(node -> node.address().toString())
            .collect(joining(", "));
    if (affected.isEmpty()) {
      return Optional.empty();
    }
    String text =
        "%s is off on %s: after a loss of its disk, such a server could confirm writes outside its group"
            .formatted(SETTING, affected);
    Remedy remedy = Remedy.of("").withCommand(commands.sentinel("set-server", SETTING, "yes"));
    return Optional.of(FindingCode.LOSSLESS_INACTIVE.warning(text, remedy).about(SETTING));
  }

  private static boolean isMember(NodeReplies node) {
    return node.settings()
        .facts()
        .lossless()
        .report()
        .filter(report -> report.view().isPresent())
        .isPresent();
  }
}
