package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a master is marked ODOWN only if a quorum of supervisors has published SDOWN for it.
 * Only this product's supervisors are checked, but Redis Sentinel's SDOWN events count.
 */
public final class QuorumAgreementChecker implements SimulationObserver {

  /** A peer's reply is valid for five ask periods after it arrives. */
  private static final long REPLY_VALID_MILLIS = 5_000;

  /** A stalled message, its retransmission, latency, and clocks that run up to 5 % too slow. */
  private static final long DELAY_MILLIS = 3_000;

  private static final long STILL = Long.MAX_VALUE;

  private record Finding(int member, String group, Endpoint master) {}

  private final SimulationRun world;
  private final int quorum;

  /** How long after an SDOWN has ended a peer may still count it. */
  private final long windowMillis;

  /** The end time of each supervisor's SDOWN state for a master. */
  private final Map<Finding, Long> downUntil = new HashMap<>();

  /**
   * Creates the checker.
   *
   * @param longestHoldMillis the longest time that one fault can delay a message
   */
  public QuorumAgreementChecker(SimulationRun world, int quorum, long longestHoldMillis) {
    this.world = world;
    this.quorum = quorum;
    this.windowMillis = longestHoldMillis + REPLY_VALID_MILLIS + DELAY_MILLIS;
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    switch (notice.event()) {
      case "+sdown" -> {
        if (notice.details().startsWith("master ")) {
          downUntil.put(finding(who, notice), STILL);
        }
      }
      case "-sdown" -> {
        if (notice.details().startsWith("master ")) {
          downUntil.put(finding(who, notice), world.scheduler.now());
        }
      }
      case "+switch-master" -> ends(who, EventPayloads.group(notice));
      case "+odown" -> {
        if (who instanceof SimulatedSupervisor) {
          agreed(who, finding(who, notice));
        }
      }
      default -> {}
    }
  }

  private static Finding finding(SimulatedSentinel who, Notice notice) {
    return new Finding(who.index, EventPayloads.group(notice), EventPayloads.node(notice));
  }

  /** A master switch or a restart clears a supervisor's SDOWN state. */
  private void ends(SimulatedSentinel who, String group) {
    long now = world.scheduler.now();
    downUntil.replaceAll((f, until) ->
        f.member == who.index && f.group.equals(group) ? Math.min(until, now) : until);
  }

  @Override
  public void started(SimulatedSentinel who, DurableState loaded) {
    loaded.primaries().forEach(p -> ends(who, p.name()));
  }

  private void agreed(SimulatedSentinel who, Finding claim) {
    long since = world.scheduler.now() - windowMillis;
    long agreeing =
        world.members().stream()
            .map(m -> new Finding(m.index, claim.group, claim.master))
            .filter(f -> downUntil.getOrDefault(f, Long.MIN_VALUE) >= since)
            .count();
    if (agreeing < quorum) {
      throw new InvariantViolation(
          world,
          "what is objectively down was found down by the quorum",
          who
              + " marks "
              + claim.master
              + " ODOWN with SDOWN reports from "
              + agreeing
              + " of "
              + quorum);
    }
  }
}
