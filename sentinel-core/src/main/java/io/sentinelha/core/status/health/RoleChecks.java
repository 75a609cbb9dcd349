package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.ListedReplica;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Health checks for load balancers: whether a data node may be sent writes or reads. */
public final class RoleChecks {

  /** INFO replies this close together count as simultaneous. */
  private static final long SIMULTANEOUS_MILLIS = 100;

  private RoleChecks() {}

  /**
   * Why a node must not be sent writes; empty if it is the master. A master that is only
   * subjectively down still passes.
   */
  public static Optional<String> whyNotMaster(PrimaryView master, String node) {
    if (!is(master.address(), node)) {
      return Optional.of("the master is " + master.address());
    }
    if (!master.standby().kind().takesWrites()) {
      return Optional.of("the group's role is " + master.standby().kind().wireName());
    }
    boolean isDown = master.objectivelyDownSince() >= 0 && is(master.node().address(), node);
    return isDown ? Optional.of("the master is down") : Optional.empty();
  }

  /** Why a node must not be sent reads as a replica; empty when it may. */
  public static Optional<String> whyNotReplica(
      PrimaryView master, String node, OptionalLong maxLagBytes) {
    Optional<NodeView> found =
        master.replicas().stream().filter(r -> is(r.address(), node)).findFirst();
    if (found.isEmpty() || is(master.address(), node)) {
      return Optional.of("it is not a replica of this master");
    }
    NodeView replica = found.get();
    if (replica.isDown() || replica.info().isLoading() || !follows(master, replica)) {
      return Optional.of(replica.isDown() ? "it is down" : "it does not replicate from the master");
    }
    if (maxLagBytes.isEmpty()) {
      return Optional.empty();
    }
    Long lag = lags(master).get(replica.address());
    if (lag == null) {
      return Optional.of("its lag is not known yet");
    }
    return lag > maxLagBytes.getAsLong()
        ? Optional.of("it lags by " + lag + " bytes")
        : Optional.empty();
  }

  private static boolean is(Endpoint address, String text) {
    return address.toString().equalsIgnoreCase(text) || bare(address).equalsIgnoreCase(text);
  }

  private static String bare(Endpoint address) {
    return address.host() + ":" + address.port();
  }

  public static boolean follows(PrimaryView master, NodeView replica) {
    return replica.reportedRole() == Role.REPLICA
        && replica.info().status().isUp()
        && replica.follows().equals(Optional.of(master.address()));
  }

  /**
   * The lag of each connected replica, in bytes. Only offsets of the same time are comparable, so
   * they come from simultaneous INFO replies, or else from the master's list of replicas.
   */
  public static Map<Endpoint, Long> lags(PrimaryView primary) {
    NodeView master = primary.node();
    Map<Endpoint, Long> lags = new LinkedHashMap<>();
    if (master.info().history().isEmpty() || master.isDown()) {
      return lags;
    }
    Map<String, Long> acknowledged = new HashMap<>();
    for (ListedReplica line : master.info().replication().listed()) {
      if (line.isOnline() && line.offset() >= 0) {
        acknowledged.put(line.host() + ":" + line.port(), line.offset());
      }
    }
    for (NodeView replica : primary.replicas()) {
      boolean isTogether =
          Math.abs(replica.info().receivedAt() - master.info().receivedAt()) <= SIMULTANEOUS_MILLIS;
      long offset =
          isTogether
              ? replica.info().offset()
              : acknowledged.getOrDefault(bare(replica.address()), -1L);
      if (offset >= 0 && !replica.isDown() && follows(primary, replica)) {
        lags.put(replica.address(), Math.max(0, master.info().history().get().offset() - offset));
      }
    }
    return lags;
  }
}
