package io.sentinelha.core.status.health;

import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.quorum.roster.ClusterStatus;
import io.sentinelha.quorum.roster.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what is wrong with a supervisor's membership in its cluster. */
public final class ClusterFindings {

  private static final int MAX_LISTED = 3;

  private ClusterFindings() {}

  /**
   * The findings; each text continues the words "this supervisor".
   *
   * @param unreachable the last error for each node that the cluster bus cannot reach
   * @param discoveryError empty if discovery works
   * @param connection as in {@link Observations}
   */
  public static List<Finding> of(
      ClusterStatus status,
      Map<NodeName, String> unreachable,
      String discoveryError,
      String connection) {
    if (!status.roster().exists()) {
      return List.of(outside(status, unreachable, discoveryError, connection));
    }
    List<Finding> found = new ArrayList<>();
    for (ClusterStatus.Row row : status.members()) {
      NodeName name = row.member().name();
      if (row.silentMillis() > 0) {
        String text =
            "cannot reach the cluster member "
                + name
                + ": "
                + unreachable.getOrDefault(name, "it sends no heartbeats");
        Finding finding =
            status.hasMajority()
                ? FindingCode.MEMBER_DOWN.warning(
                    text,
                    Remedy.of(
                            "start it, or repair the connection if it is running; if it is gone for good")
                        .withLastResort(
                            ShellCommand.of("sentinel", "cluster", "force-leave", name.toString())
                                .withConnection(connection)))
                : FindingCode.CLUSTER_NO_MAJORITY.critical(
                    "has lost the cluster's majority, and " + text,
                    Remedy.of(
                            "start the members, or repair the connections if they are running; if they are gone for good, see: ")
                        .then(
                            ShellCommand.of("sentinel", "cluster", "status")
                                .withConnection(connection)));
        found.add(finding.about(name.toString()));
      }
    }
    if (!discoveryError.isEmpty()) {
      found.add(
          FindingCode.DISCOVERY.advice(
              "cannot discover new members: " + discoveryError, "check the cluster.* settings"));
    }
    return List.copyOf(found);
  }

  private static Finding outside(
      ClusterStatus status,
      Map<NodeName, String> unreachable,
      String discoveryError,
      String connection) {
    if (status.away()) {
      return FindingCode.NO_CLUSTER.warning(
          "has left its cluster",
          Remedy.of("stop it, or let it rejoin")
              .withCommand(
                  ShellCommand.of("sentinel", "discovery", "enable").withConnection(connection)));
    }
    String reasons =
        Stream.concat(Stream.of(discoveryError), unreachable.values().stream().sorted())
            .filter(reason -> !reason.isEmpty())
            .limit(MAX_LISTED)
            .collect(Collectors.joining("; "));
    return reasons.isEmpty()
        ? FindingCode.NO_CLUSTER.warning(
            "has not joined a cluster: it has found too few other supervisors",
            "start the others, and check cluster.discovery and cluster.bootstrap-expect")
        : FindingCode.NO_CLUSTER.warning(
            "has not joined a cluster: " + reasons,
            "fix that error, and restart each supervisor whose configuration changes");
  }
}
