package io.sentinelha.core.status.nodeconfig;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports the nodes that would skip a part of their append-only file; see {@link AofReplay}. */
final class AofReplayFindings {

  private AofReplayFindings() {}

  /** One finding for the group, because its remedy changes all nodes. */
  static Optional<Finding> of(RemedyCommands commands, List<NodeReplies> nodes) {
    List<NodeReplies> affected =
        nodes.stream().filter(node -> replay(node) != AofReplay.COMPLETE).toList();
    if (affected.isEmpty()) {
      return Optional.empty();
    }
    boolean hasFile = affected.stream().anyMatch(AofReplayFindings::hasFile);
    boolean losesWrites =
        affected.stream()
            .anyMatch(node -> hasFile(node) && replay(node) == AofReplay.SKIPS_ORDINARY_WRITES);
    String text =
        "%sa restart of %s %s the writes of transactions and scripts that the user 'default' may not run: the append-only file is loaded with that user's rights"
            .formatted(
                hasFile ? "" : "if appendonly is turned on, ",
                affected.stream().map(node -> node.address().toString()).collect(joining(", ")),
                hasFile ? "would lose" : "will lose");
    Finding.Severity severity = losesWrites ? Finding.Severity.WARNING : Finding.Severity.ADVICE;
    List<String> rules = new ArrayList<>(List.of("default", "off", "~*", "&*", "+@all"));
    if (affected.stream().anyMatch(node -> user(node).orElseThrow().hasDatabaseRules())) {
      rules.add("alldbs");
    }
    ShellCommand command = commands.sentinel("set-user", rules.toArray(String[]::new));
    if (nodes.stream().anyMatch(node -> user(node).filter(AclRules::isEnabled).isPresent())) {
      // Either way changes what clients may do, so the operator must choose.
      return Optional.of(
          FindingCode.AOF_DEFAULT_USER.of(
              severity,
              text,
              Remedy.of(
                      "allow 'default' all keys, databases and writes; or give its clients a user of their"
                          + " own, and then run: ")
                  .then(command)));
    }
    return Optional.of(
        FindingCode.AOF_DEFAULT_USER.of(
            severity,
            text,
            Remedy.of("before any restart, give it all rights; clients still cannot log in as it")
                .withCommand(command)));
  }

  private static AofReplay replay(NodeReplies node) {
    return user(node)
        .map(user -> AofReplay.of(node.settings().facts(), user))
        .orElse(AofReplay.COMPLETE);
  }

  private static Optional<AclRules> user(NodeReplies node) {
    return Optional.ofNullable(AclRules.parse(node.users()).get(AclRules.DEFAULT_USER));
  }

  /** INFO is older than the settings, but the supervisors may lack CONFIG GET. */
  private static boolean hasFile(NodeReplies node) {
    String setting = node.settings().get("appendonly");
    return setting.isEmpty()
        ? node.settings().facts().persistence().aof().isOn()
        : setting.equals("yes");
  }
}
