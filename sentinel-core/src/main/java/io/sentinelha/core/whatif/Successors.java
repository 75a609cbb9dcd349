package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.ZoneSettings;
import io.sentinelha.core.engine.switchover.Candidate;
import io.sentinelha.core.engine.switchover.SwitchoverFacts;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Describes a group's replicas as the possible targets of a switchover. */
public record Successors(Confirmations group) {

  /** The facts for a plan, without the checks, which need further replies from the nodes. */
  public SwitchoverFacts facts() {
    PrimaryView master = group.master();
    Optional<String> preferredZone =
        master.settings().zones().policy() == ZoneSettings.Policy.NONE
            ? Optional.empty()
            : Optional.of(master.zoneOf(master.address()));
    return SwitchoverFacts.unchecked(
        master.address(), preferredZone, master.replicas().stream().map(this::candidate).toList());
  }

  /** The replicas that meet a condition, in the order in which a plan prefers them. */
  public List<NodeView> ranked(Predicate<Candidate> condition) {
    List<NodeView> replicas = group.master().replicas();
    return facts().ranked().stream()
        .filter(condition)
        .flatMap(next -> replicas.stream().filter(r -> r.address().equals(next.address())))
        .toList();
  }

  private Candidate candidate(NodeView replica) {
    PrimaryView master = group.master();
    return new Candidate(
        replica.address(),
        master.zoneOf(replica.address()),
        replica.info().priority(),
        group.confirmed(replica),
        !replica.isDown() && !replica.link().isLost(group.now()),
        master.eligibilityOf(replica).obstacle().isEmpty(),
        group.obstacle(replica).isEmpty(),
        new NodeMemory(master, replica).isLacking());
  }
}
