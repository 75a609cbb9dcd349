package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.Responsiveness;

/**
 * Everything from which one master's health is judged.
 *
 * @param now on the engine's clock
 */
record MasterFacts(
    SupervisorView view,
    PrimaryView master,
    long now,
    Observations observed,
    GroupReadings readings,
    Confirmations confirmations) {

  MasterFacts(SupervisorView view, PrimaryView master, long now, Observations observed) {
    this(view, master, now, observed, GroupReadings.NONE);
  }

  MasterFacts(
      SupervisorView view,
      PrimaryView master,
      long now,
      Observations observed,
      GroupReadings readings) {
    this(
        view, master, now, observed, readings, new Confirmations(master, observed.evidence(), now));
  }

  QuorumCheck votes() {
    return Responsiveness.votes(view, master, now);
  }

  RemedyCommands commands() {
    return new RemedyCommands(master.name(), master.settings().auth(), observed);
  }

  /** The last error with which a node or peer refused this supervisor; empty if there is none. */
  String refusal(Endpoint address) {
    return observed.refusals().getOrDefault(address, "");
  }
}
