package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.switchover.Objection;
import io.sentinelha.core.engine.switchover.Objection.Kind;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.Precheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says which findings object to a switchover. The supervisor passes its own findings, and the
 * command line those that it got in replies.
 */
public final class SwitchoverObjections {

  private SwitchoverObjections() {}

  /** The objections in the results of the checks, and in the replicas' present state. */
  public static List<Objection> of(
      SupervisorView view,
      PrimaryView master,
      long now,
      Observations observed,
      List<Precheck.Item> checks) {
    List<Objection> all = new ArrayList<>();
    checks.forEach(item -> ofCheck(item).ifPresent(all::add));
    MasterFacts facts = new MasterFacts(view, master, now, observed);
    for (NodeView replica : master.replicas()) {
      ReplicaFindings.of(facts, replica)
          .flatMap(f -> ofReplica(f.code(), replica.address(), f.text(), f.remedy()))
          .ifPresent(all::add);
    }
    return all;
  }

  /** A result of SENTINEL PRECHECK; empty if it has nothing to do with a change of master. */
  public static Optional<Objection> ofCheck(Precheck.Item item) {
    if (FindingCode.isNote(item.code())) {
      return Optional.empty();
    }
    Kind kind = Kind.OTHER;
    if (FindingCode.DUMP_FORMAT.is(item.code())) {
      kind = Kind.DUMP_FORMAT;
    } else if (FindingCode.PERMISSION.is(item.code())) {
      kind = Kind.PERMISSION;
    }
    return Optional.of(
        new Objection(kind, item.master(), item.node(), item.blocks(), item.text(), item.remedy()));
  }

  /**
   * A finding of the status about a replica; empty unless it shows that the replica is connected
   * but confirms no writes. The engine itself refuses a replica that is not connected.
   */
  public static Optional<Objection> ofReplica(
      String code, Endpoint replica, String text, String remedy) {
    Kind kind;
    if (FindingCode.REPLICA_SAVE_FAILED.is(code)) {
      kind = Kind.OTHER; // Catching up would not help: as the master, it would refuse all writes.
    } else if (FindingCode.REPLICA_BEHIND.is(code) || FindingCode.REPLICA_INCOMPLETE.is(code)) {
      kind = Kind.UNCONFIRMED_WRITES;
    } else {
      return Optional.empty();
    }
    Optional<Endpoint> at = Optional.of(replica);
    return Optional.of(new Objection(kind, at, at, true, text, remedy));
  }
}
