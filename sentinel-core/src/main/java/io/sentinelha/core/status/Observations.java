package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.model.OffsetLog;
import io.sentinelha.core.whatif.Confirmations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a supervisor knows outside its engine.
 *
 * @param connection the options with which the command line reaches this supervisor
 * @param nodesUseTls whether it connects to data nodes with TLS
 * @param refusals the current error of each node or peer that refuses it
 * @param minReplicas {@code min-replicas-to-write} as configured on the nodes
 * @param lastSwitch the last change of master, by the master's name
 * @param findings about the process, its machine and its cluster
 * @param network what new connections to the nodes and peers meet
 * @param offsets the recent offsets of each master, by its name
 * @param isRedisSentinel whether all this was read from a Redis Sentinel, which needs other
 *     remedies
 */
public record Observations(
    String connection,
    boolean nodesUseTls,
    Map<Endpoint, String> refusals,
    Map<Endpoint, Integer> minReplicas,
    Function<String, Optional<Switch>> lastSwitch,
    List<Finding> findings,
    Network network,
    Map<String, OffsetLog> offsets,
    boolean isRedisSentinel) {

  public static final Observations NONE =
      new Observations(
          "",
          false,
          Map.of(),
          Map.of(),
          name -> Optional.empty(),
          List.of(),
          Network.UNKNOWN,
          Map.of(),
          false);

  /** A copy with what is known about the replicas' confirmations. */
  public Observations with(Confirmations.Evidence evidence) {
    return new Observations(
        connection,
        nodesUseTls,
        refusals,
        evidence.minReplicas(),
        lastSwitch,
        findings,
        network,
        evidence.offsets(),
        isRedisSentinel);
  }

  /** What is known of a Redis Sentinel that these options reach. */
  public static Observations ofRedisSentinel(String connection) {
    return new Observations(
        connection,
        false,
        Map.of(),
        Map.of(),
        name -> Optional.empty(),
        List.of(),
        Network.UNKNOWN,
        Map.of(),
        true);
  }

  public Confirmations.Evidence evidence() {
    return new Confirmations.Evidence(offsets, minReplicas);
  }

  /**
   * What a new connection to a node or peer meets.
   *
   * @param at the time of day, by which certificates are judged
   * @param addresses the last known address of each host name
   * @param lookupFailures the reason for each host name that cannot be resolved
   */
  public record Network(
      Instant at,
      Map<Endpoint, Handshake> handshakes,
      Map<String, String> addresses,
      Map<String, String> lookupFailures) {
    static final Network UNKNOWN = new Network(Instant.EPOCH, Map.of(), Map.of(), Map.of());
  }

  /** A failover or switchover that replaced the master at {@code former}. */
  public record Switch(String former, Duration age) {}
}
