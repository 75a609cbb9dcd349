package io.sentinelha.core.engine.model;

import java.util.OptionalLong;

/**
 * What one connection to a stock server shows of its fence. Replies keep their order, and any other
 * supervisor's role change closes the connection, so no clock is needed.
 */
public final class ServerFence {

  /** The fence of the present attempt. */
  public enum Step {
    NONE,
    SENT,
    /** The other connections are closed only after this answer, so another INFO must follow. */
    ANSWERED,
    /** The server's last INFO is final. */
    CONFIRMED,
    /** The server has refused it, has got a role since, or may have restarted. */
    LOST
  }

  private Step step = Step.NONE;
  private int pendingCommands;

  /** The INFO requests that may have been answered before the last command took full effect. */
  private int outdatedInfos;

  private boolean isInfoCurrent;
  private OptionalLong withoutMasterSince = OptionalLong.empty();

  public Step step() {
    return step;
  }

  /** Since when it has named no master, by {@link StockState#tick}. */
  public OptionalLong withoutMasterSince() {
    return withoutMasterSince;
  }

  public void attemptBegan() {
    step = Step.NONE;
  }

  public void sent() {
    step = Step.SENT;
  }

  /** Any role change, including a fence. */
  void commandSent() {
    pendingCommands++;
    withoutMasterSince = OptionalLong.empty();
    lose();
  }

  /** Returns whether an INFO is now needed to confirm the fence. */
  public boolean commandAnswered(boolean isRefused, int pendingInfos) {
    pendingCommands = Math.max(0, pendingCommands - 1);
    outdatedInfos = pendingInfos;
    if (step != Step.SENT || pendingCommands > 0) {
      return false;
    }
    step = isRefused ? Step.LOST : Step.ANSWERED;
    return !isRefused;
  }

  void infoAnswered() {
    isInfoCurrent = pendingCommands == 0 && outdatedInfos == 0;
    outdatedInfos = Math.max(0, outdatedInfos - 1);
  }

  /** Applies the INFO that was just answered. */
  public void reported(boolean isFenced, boolean isMaster, long tick) {
    if (!isInfoCurrent) {
      return;
    }
    if (!isFenced) {
      lose();
    } else if (step == Step.ANSWERED) {
      step = Step.CONFIRMED;
    }
    if (!isFenced && !isMaster) {
      withoutMasterSince = OptionalLong.empty();
    } else if (withoutMasterSince.isEmpty()) {
      withoutMasterSince = OptionalLong.of(tick);
    }
  }

  void connectionRenewed() {
    pendingCommands = 0;
    outdatedInfos = 0;
    isInfoCurrent = false;
    withoutMasterSince = OptionalLong.empty();
    lose();
  }

  private void lose() {
    step = step == Step.NONE ? Step.NONE : Step.LOST;
  }
}
