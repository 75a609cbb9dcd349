package io.sentinelha.core.status.health;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.ShellCommand;
import java.util.List;
import java.util.Optional;

/**
 * Finds supervisors that name different masters. A supervisor sees that in the hellos of its peers,
 * and the command line in their replies.
 */
public final class Disagreement {

  private Disagreement() {}

  /** A peer whose hellos have stopped may have changed its mind since. */
  static Optional<Finding> of(MasterFacts facts) {
    PrimaryView master = facts.master();
    List<PeerView> dissenters =
        master.peers().stream()
            .filter(peer -> peer.otherMaster().isPresent())
            .filter(peer -> facts.now() - peer.heardAt() < FaultFindings.HELLO_SILENCE_MILLIS)
            .toList();
    if (dissenters.isEmpty()) {
      return Optional.empty();
    }
    String opinions =
        dissenters.stream()
            .map(peer -> peer.address() + " has " + peer.otherMaster().orElseThrow())
            .collect(joining(", "));
    return Optional.of(
        finding(
            opinions + " instead of " + master.address(),
            dissenters.stream().allMatch(peer -> peer.configEpoch().equals(master.configEpoch()))));
  }

  /** A failover raises the epoch, so different masters in one epoch come from configuration. */
  public static Finding finding(String opinions, boolean isOneEpoch) {
    return isOneEpoch
        ? FindingCode.DISAGREEMENT.critical(
            "the supervisors are configured with different masters: " + opinions,
            "decide which server has the right data, name it in 'sentinel monitor' on every"
                + " supervisor, and restart those that change")
        : FindingCode.DISAGREEMENT.critical(
            "the supervisors report different masters: " + opinions,
            "if this lasts, check the network between the supervisors");
  }

  /** Supervisors with different levels would undo each other's settings, and any may lead. */
  public static Finding ofSetting(String name, String values, ShellCommand setAll) {
    return FindingCode.SETTINGS_DIFFER
        .of(
            name.equals("write-safety") ? Finding.Severity.WARNING : Finding.Severity.ADVICE,
            name + " differs: " + values,
            Remedy.of("choose one VALUE: ").then(setAll))
        .about(name);
  }
}
