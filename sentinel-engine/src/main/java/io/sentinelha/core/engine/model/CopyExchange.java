package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.CopyReport;
import io.sentinelha.core.engine.EngineTime;
import java.util.Optional;

/** The requests for one peer's {@link CopyReport}, and its last answer. */
public final class CopyExchange {

  private long askedAt = EngineTime.NEVER;
  private int pending;
  private boolean hasAnswered;
  private Optional<CopyReport> report = Optional.empty();

  /** {@link EngineTime#NEVER} if it was not asked about the present configuration. */
  public long askedAt() {
    return askedAt;
  }

  public boolean isPending() {
    return pending > 0;
  }

  public void asked(long now) {
    askedAt = now;
    pending++;
  }

  /** The answer is empty if it was an error. */
  public void answered(Optional<CopyReport> answer) {
    pending = Math.max(0, pending - 1);
    hasAnswered |= pending == 0 && askedAt != EngineTime.NEVER;
    report = answer;
  }

  /** Whether it has answered a request from the time of the present configuration. */
  public boolean hasAnswered() {
    return hasAnswered;
  }

  Optional<CopyReport> report() {
    return report;
  }

  /** The configuration has changed, so the peer must be asked again. */
  public void expire() {
    askedAt = EngineTime.NEVER;
    hasAnswered = false;
  }

  void connectionRenewed() {
    expire();
    pending = 0;
  }
}
