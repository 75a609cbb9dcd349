package io.sentinelha.cli.client;

import com.fasterxml.jackson.annotation.JsonValue;
import io.sentinelha.core.engine.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * One master's entry in SENTINEL STATUS. What an older supervisor does not send is empty.
 *
 * @param address that of the master
 * @param runId that of the master
 * @param usable how many of the voters could take part in a failover
 * @param settings by the names of SENTINEL SET
 * @param nodes the master first
 * @param supervisors all but the one that replied
 * @param role primary, seeding, standby or stopped
 * @param unorderedCopies the nodes among which an operator must choose to end an outage
 * @param outage what the supervisor has observed since it marked the master as down
 */
public record GroupStatus(
    String name,
    String address,
    String runId,
    String state,
    long epoch,
    int voters,
    int usable,
    Map<String, String> settings,
    Health health,
    List<ReportedFinding> findings,
    List<Node> nodes,
    List<Peer> supervisors,
    List<Proxy> proxies,
    List<OutageEntry> outage,
    String role,
    Standby standby,
    List<Link> links,
    List<String> unorderedCopies,
    JsonNode json) {

  /** With --json, it is printed as it was received. */
  @JsonValue
  @Override
  public JsonNode json() {
    return json;
  }

  /** How a standby follows its source. */
  public record Standby(String source, String link, boolean linked, Optional<Long> lagMillis) {}

  /** The link of another group, which replicates from this group's node. */
  public record Link(String host, String node, boolean syncing) {}

  public boolean isPrimary() {
    return role.isEmpty() || role.equals("primary");
  }

  /** The supervisor's verdict on the group. */
  public record Health(boolean writable, String lossless) {}

  /**
   * A data node.
   *
   * @param role master or replica
   * @param state ok, unlinked or down
   * @param running whether it replies, which a node that counts as down may still do
   * @param outside whether it is an unrelated server, or has left the group
   * @param follows the master that it names; empty if it names none
   * @param offset in the history of that replication ID; empty if its data has no position
   * @param canStop yes, no or after-switchover
   */
  public record Node(
      String address,
      String zone,
      String role,
      String state,
      boolean running,
      String version,
      Optional<Long> lagBytes,
      int priority,
      boolean secondMaster,
      boolean outside,
      String follows,
      Optional<Long> keys,
      String replicationId,
      Optional<Long> offset,
      String canStop,
      String canStopReason) {

    /** Whether it is the master and up, or replicates from the master. */
    public boolean isLinked() {
      return state.equals("ok");
    }

    public boolean isAnswering() {
      return running || !state.equals("down");
    }
  }

  /** Another supervisor of the group. */
  public record Peer(String id, String address, String zone, String state) {

    public boolean isDown() {
      return state.equals("down");
    }
  }

  /** A proxy that has registered with the supervisor. */
  public record Proxy(
      String id, String address, String zone, long clients, String user, long waitReplicas) {}

  /** One event of a current outage. */
  public record OutageEntry(long agoMillis, String what, String subject, String details) {}

  /** What would follow a failure of the master; empty while that question does not arise. */
  public Optional<String> outlook() {
    return json.path("forecast")
        .path("text")
        .stringValueOpt()
        .filter(_ -> isMasterUp() && isPrimary());
  }

  public boolean isMasterUp() {
    return state.equals("ok");
  }

  /** Empty if the supervisor does not report that setting. */
  public String setting(String name) {
    return settings.getOrDefault(name, "");
  }

  /** The addresses of all data nodes, including those that are down. */
  public List<Endpoint> nodeAddresses() {
    return nodes.stream().flatMap(node -> Endpoint.parse(node.address()).stream()).toList();
  }
}
