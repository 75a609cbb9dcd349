package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.quorum.snapshot.ServerVersion;
import io.sentinelha.quorum.standby.KeyLoss;
import io.sentinelha.quorum.standby.SourceFacts;
import java.util.List;
import java.util.Optional;

/** Decides whether a data node could follow a source, from its INFO and the link's survey. */
final class FollowChecks {

  private FollowChecks() {}

  /** Why it could not, each reason with its remedy. */
  static List<String> obstacles(Endpoint address, NodeFacts node, SourceFacts source) {
    if (!source.runId().isEmpty() && source.runId().equals(node.server().runId())) {
      return List.of(
          address + " is the source's master itself: correct source-sentinels or source-server");
    }
    boolean isSourceAlike =
        ServerVersion.named(source.server()).filter(ServerVersion::misreadsListpacks).isPresent();
    if (!isSourceAlike
        && node.server().version().filter(ServerVersion::misreadsListpacks).isPresent()) {
      return List.of(
          ("%s runs %s, which damages a list element or a stream's field of 16,378 bytes from other"
                  + " releases: use a Valkey before 9.1.0 or after 9.1.2, or move with 'sentinel"
                  + " backup' and 'sentinel restore'")
              .formatted(address, node.server().version().orElseThrow()));
    }
    return node.asReceiver(address)
        .obstacles(source.server(), source.modules(), source.dataBytes());
  }

  static void require(Nodes nodes, SourceFacts source) {
    List<String> obstacles =
        nodes.all().stream()
            .flatMap(node -> obstacles(node.address(), node.info(), source).stream())
            .toList();
    if (!obstacles.isEmpty()) {
      throw new CommandFailedException("nothing was changed:\n" + String.join("\n", obstacles));
    }
  }

  /** Why a group with data is probably the one to keep, as after a mix-up of two profiles. */
  static Optional<String> signOfTheWrongGroup(
      SourceFacts source, long ownKeys, boolean isWrittenTo) {
    if (isWrittenTo) {
      return Optional.of("Clients are writing to this group");
    }
    return Optional.of(source.keys() == 0 ? "The source is empty" : "The source has far fewer keys")
        .filter(any -> KeyLoss.isLarge(ownKeys, source.keys()));
  }
}
