package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.RoleAnswer;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.quorum.standby.RoleRecord;
import java.util.Optional;

/** The exchange of mode records with one peer: one request at a time, and its last answer. */
public final class ModeExchange {

  private Optional<RoleAnswer> answer = Optional.empty();
  private boolean isRefused;
  private Optional<RoleRecord> sent = Optional.empty();
  private long sentAt = EngineTime.NEVER;
  private boolean isInFlight;

  public Optional<RoleAnswer> answer() {
    return answer;
  }

  /** Whether the peer keeps no record, as a redis-sentinel. */
  public boolean isRefused() {
    return isRefused;
  }

  /** Whether to send this record now: at once if it is new, and otherwise once per period. */
  public boolean begin(EngineContext ctx, PeerSupervisor peer, RoleRecord record, long period) {
    if (isInFlight
        || !peer.link.canSend(peer.references())
        || (sent.equals(Optional.of(record)) && !ctx.isDue(sentAt + period))) {
      return false;
    }
    sent = Optional.of(record);
    sentAt = ctx.now;
    isInFlight = true;
    return true;
  }

  public void answered(Optional<RoleAnswer> latest, boolean refused) {
    isRefused = refused;
    isInFlight = false;
    answer = latest;
  }

  /** The peer may have restarted without its state. */
  void connectionRenewed() {
    answered(Optional.empty(), false);
    sent = Optional.empty();
  }
}
