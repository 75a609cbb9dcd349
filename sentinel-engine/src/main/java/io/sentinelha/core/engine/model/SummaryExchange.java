package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The exchange of {@link GroupSummary summaries} with one peer, and its last answer. */
public final class SummaryExchange {

  /**
   * @param summary empty if the peer does not know the command
   * @param wonIn the last election that this supervisor had won when it asked
   */
  public record Answer(Optional<GroupSummary> summary, Epoch wonIn) {}

  private Optional<GroupSummary> sent = Optional.empty();
  private long sentAt = EngineTime.NEVER;
  private Epoch sentIn = Epoch.ZERO;

  /** The {@link Answer#wonIn} of each unanswered request, the oldest first. */
  private final List<Epoch> pending = new ArrayList<>();

  private Optional<Answer> answer = Optional.empty();
  private boolean keepsNoReplicaSet;

  public boolean isPending() {
    return !pending.isEmpty();
  }

  public boolean hasSent(GroupSummary summary) {
    return sent.equals(Optional.of(summary));
  }

  public long sentAt() {
    return sentAt;
  }

  /** Whether it was asked after this election was won. */
  public boolean wasAskedIn(Epoch epoch) {
    return !epoch.isAfter(sentIn);
  }

  public void sent(GroupSummary summary, Epoch wonIn, long now) {
    sent = Optional.of(summary);
    sentAt = now;
    sentIn = sentIn.max(wonIn);
    pending.add(sentIn);
  }

  public void answered(Optional<GroupSummary> summary) {
    answer = Optional.of(new Answer(summary, pending.isEmpty() ? Epoch.ZERO : pending.remove(0)));
    keepsNoReplicaSet = summary.flatMap(GroupSummary::sender).isEmpty();
  }

  /** On the present connection. */
  public Optional<Answer> answer() {
    return answer;
  }

  public Optional<GroupSummary> last() {
    return answer.flatMap(Answer::summary);
  }

  /** Whether its last answer, however old, showed no replica set, as at another level. */
  public boolean keepsNoReplicaSet() {
    return keepsNoReplicaSet;
  }

  /** The peer may have restarted without its state. */
  void connectionRenewed() {
    sent = Optional.empty();
    sentIn = Epoch.ZERO;
    pending.clear();
    answer = Optional.empty();
  }
}
