package io.sentinelha.core.status.nodeconfig;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.engine.ServerSetting;
import io.sentinelha.core.engine.SyncDelaySettings;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import io.sentinelha.quorum.snapshot.ServerVersion;
import java.util.List;
import java.util.Optional;

/**
 * Finds a master that runs without a delay of full syncs. It then depends on the delay that the
 * supervisors save in its file, which no command shows.
 *
 * <p>This is a note and no fault: the file usually has the delay, and supervisors cannot see a
 * start hook that makes it unnecessary.
 */
public final class EarlyFullSync {

  private EarlyFullSync() {}

  public static Optional<Precheck.Item> of(
      RemedyCommands commands, NodeReplies master, List<NodeReplies> replicas) {
    NodeSettings node = master.settings();
    List<ServerSetting> running =
        node.settings().entrySet().stream()
            .map(entry -> new ServerSetting(entry.getKey(), entry.getValue()))
            .toList();
    List<ServerSetting> changes = SyncDelaySettings.neededChanges(running, replicas.size());
    if (changes.isEmpty() || !needsDelay(node)) {
      return Optional.empty();
    }
    String text =
        "if the master restarts without the delay of full syncs that the supervisors save in its"
            + " file, its replicas can copy its last snapshot, or its empty dataset: "
            + changes.stream()
                .map(change -> change.name() + " " + node.get(change.name()))
                .collect(joining(", "))
            + " on "
            + master.address();
    Remedy remedy =
        Remedy.of(
                "nothing if the servers start through 'sentinel hook' or the Helm chart. Otherwise turn"
                    + " appendonly on, or delay full syncs: ")
            .then(
                changes.stream()
                    .map(change -> commands.sentinel("set-server", change.name(), change.value()))
                    .toArray(ShellCommand[]::new));
    return Optional.of(Precheck.Item.ofGroup(FindingCode.EARLY_FULL_SYNC.advice(text, remedy)));
  }

  /** An append-only file brings the data back, and a bundled replica refuses an empty master. */
  private static boolean needsDelay(NodeSettings node) {
    boolean isBundled =
        node.facts()
            .server()
            .version()
            .filter(version -> version.product() == ServerVersion.Product.BUNDLED)
            .isPresent();
    return node.get("appendonly").equals("no") && !(isBundled && node.get("save").isEmpty());
  }
}
