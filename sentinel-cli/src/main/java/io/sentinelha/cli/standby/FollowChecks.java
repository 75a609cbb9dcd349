package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.core.info.NodeFacts;
import io.sentinelha.core.info.ServerVersion;
import io.sentinelha.core.status.nodeconfig.RdbCompatibility;
import io.sentinelha.quorum.standby.SourceFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a data node could follow a source, from its INFO and the link's survey. */
final class FollowChecks {

  /** Redis 8 and Valkey 9.1 list these parts of themselves as modules. */
  static final List<String> BUILT_IN = List.of("", "vectorset", "lua");

  private FollowChecks() {}

  /** Why it could not; each reason continues a sentence that begins with the node's address. */
  static List<String> obstacles(NodeFacts node, SourceFacts source) {
    List<String> found = new ArrayList<>();
    long limit = node.memory().limit();
    if (!source.runId().isEmpty() && source.runId().equals(node.server().runId())) {
      found.add("is the source's master itself: correct source-sentinels or source-server");
    }

    if (!RdbCompatibility.loadsSnapshotOf(node, ServerVersion.named(source.server()))) {
      found.add("cannot load a snapshot of " + source.server() + ": upgrade it first");
    }
    Stream.of(source.modules().split(",", -1))
        .filter(module -> !BUILT_IN.contains(module) && !node.server().modules().contains(module))
        .forEach(module -> found.add("lacks the source's module " + module + ": load it first"));
    if (limit > 0 && limit < source.dataBytes()) {
      found.add(
          "has a maxmemory of %s, and the source's data takes %s: raise it with 'sentinel set-server'"
              .formatted(Amounts.bytes(limit), Amounts.bytes(source.dataBytes())));
    }
    return found;
  }

  /** Why a group with data is probably the one to keep, as after a mix-up of two profiles. */
  static Optional<String> signOfTheWrongGroup(SourceFacts source, boolean isWrittenTo) {
    if (isWrittenTo) {
      return Optional.of("Clients are writing to this group");
    }
    return source.keys() == 0 ? Optional.of("The source is empty") : Optional.empty();
  }
}
