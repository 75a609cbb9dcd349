package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;

/** Decides whether a node or peer is expected to reply. */
public final class Responsiveness {

  private Responsiveness() {}

  /** Like the real link, this gives up when a ping is unanswered for half of down-after. */
  public static boolean answers(LinkView link, boolean down, long downAfterMillis, long now) {
    boolean silent =
        link.unansweredSince() >= 0 && now - link.unansweredSince() > downAfterMillis / 2;
    return link.connected() && link.hasAnswered() && !down && !silent;
  }

  /** The votes of a failover that began now. A peer counts only if it is expected to reply. */
  public static QuorumCheck votes(SupervisorView view, PrimaryView master, long now) {
    return view.checkQuorum(master, peer -> answers(peer, master, now));
  }

  public static boolean answers(PeerView peer, PrimaryView master, long now) {
    return answers(peer.link(), peer.isDown(), master.settings().downAfterMillis(), now);
  }
}
