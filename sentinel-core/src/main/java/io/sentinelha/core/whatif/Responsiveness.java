package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.LinkView;

/** Decides whether a node or peer is expected to reply. */
public final class Responsiveness {

  private Responsiveness() {}

  /** Like the real link, this gives up when a ping is unanswered for half of down-after. */
  public static boolean answers(LinkView link, boolean down, long downAfterMillis, long now) {
    boolean silent =
        link.unansweredSince() >= 0 && now - link.unansweredSince() > downAfterMillis / 2;
    return link.connected() && !down && !silent;
  }
}
