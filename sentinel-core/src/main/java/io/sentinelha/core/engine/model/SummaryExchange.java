package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.context.EngineTime;
import java.util.Optional;

/** The exchange of {@link GroupSummary summaries} with one peer, and its last answer. */
public final class SummaryExchange {

  private Optional<GroupSummary> sent = Optional.empty();
  private long sentAt = EngineTime.NEVER;
  private int pending;
  private boolean vouches;
  private long answeredAt = EngineTime.NEVER;

  public boolean isPending() {
    return pending > 0;
  }

  public boolean hasSent(GroupSummary summary) {
    return sent.equals(Optional.of(summary));
  }

  public long sentAt() {
    return sentAt;
  }

  public void sent(GroupSummary summary, long now) {
    sent = Optional.of(summary);
    sentAt = now;
    pending++;
  }

  public void answered(boolean hasVouched, long now) {
    pending = Math.max(0, pending - 1);
    vouches = hasVouched;
    answeredAt = now;
  }

  public boolean hasVouchedSince(long moment) {
    return vouches && answeredAt >= moment;
  }

  /** The peer may have restarted without its state. */
  void connectionRenewed() {
    sent = Optional.empty();
    pending = 0;
    vouches = false;
  }
}
