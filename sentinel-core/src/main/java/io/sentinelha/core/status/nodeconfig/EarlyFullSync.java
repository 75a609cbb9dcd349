package io.sentinelha.core.status.nodeconfig;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import io.sentinelha.quorum.snapshot.ServerVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds servers that, restarted as the master, would send their outdated data to the replicas
 * before the supervisors can pause them. Only the delay of a diskless sync gives them that time.
 *
 * <p>This is a note and no fault: many groups have these settings on purpose or by default, and
 * supervisors cannot see a start hook that protects them.
 */
public final class EarlyFullSync {

  private static final String DISKLESS = "repl-diskless-sync";
  private static final String DELAY = "repl-diskless-sync-delay";
  private static final String MAX_REPLICAS = "repl-diskless-sync-max-replicas";

  /** The servers' default. Supervisors need one or two seconds, and more on a busy machine. */
  private static final int MIN_DELAY_SECONDS = 5;

  private EarlyFullSync() {}

  /** One item for the master and all replicas that could replace it. */
  public static Optional<Precheck.Item> of(
      RemedyCommands commands, NodeReplies master, List<NodeReplies> replicas) {
    Map<String, String> changes = new TreeMap<>();
    Map<String, String> causes = new LinkedHashMap<>();
    for (NodeReplies node :
        Stream.concat(Stream.of(master), replicas.stream().filter(NodeReplies::isPromotable))
            .toList()) {
      Map<String, String> needed = neededChanges(node.settings(), replicas.size());
      changes.putAll(needed);
      for (String name : needed.keySet()) {
        causes.merge(
            name + " " + node.settings().get(name),
            node.address().toString(),
            (earlier, next) -> earlier + ", " + next);
      }
    }
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    String text =
        "if a master restarts before it is marked as down, its replicas can copy its last snapshot,"
            + " or its empty dataset, before the supervisors can stop them: "
            + causes.entrySet().stream()
                .map(cause -> cause.getKey() + " on " + cause.getValue())
                .collect(joining("; "));
    Remedy remedy =
        Remedy.of(
                "nothing if the servers start through 'sentinel hook' or the Helm chart. Otherwise turn"
                    + " appendonly on, or delay full syncs: ")
            .then(
                changes.entrySet().stream()
                    .map(change ->
                        commands.sentinel("set-server", change.getKey(), change.getValue()))
                    .toArray(ShellCommand[]::new));
    return Optional.of(Precheck.Item.ofGroup(FindingCode.EARLY_FULL_SYNC.advice(text, remedy)));
  }

  /** An append-only file brings the data back, and a bundled replica refuses an empty master. */
  private static Map<String, String> neededChanges(NodeSettings node, int replicas) {
    Map<String, String> changes = new TreeMap<>();
    boolean isBundled =
        node.facts()
            .server()
            .version()
            .filter(version -> version.product() == ServerVersion.Product.BUNDLED)
            .isPresent();
    if ((isBundled && node.get("save").isEmpty()) || !node.get("appendonly").equals("no")) {
      return changes;
    }
    if (node.get(DISKLESS).equals("no")) {
      changes.put(DISKLESS, "yes");
    }
    if (!node.get(DELAY).isEmpty() && node.number(DELAY) < MIN_DELAY_SECONDS) {
      changes.put(DELAY, Integer.toString(MIN_DELAY_SECONDS));
    }
    // The delay ends as soon as this many replicas wait.
    if (node.number(MAX_REPLICAS) > 0 && node.number(MAX_REPLICAS) <= replicas) {
      changes.put(MAX_REPLICAS, "0");
    }
    return changes;
  }
}
