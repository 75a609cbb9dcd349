package io.sentinelha.server.replication.replica;

import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.server.replication.master.TermAnnouncer;
import io.sentinelha.server.replication.replica.MasterLinkOwner.CloseReason;
import io.sentinelha.server.replication.replica.ReplicationHandshake.Rejection;
import io.sentinelha.server.replication.view.LosslessParticipant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The replica's side of the lossless protocol on one link: decides whether it may replicate from
 * that master, and stores the master's view before acknowledging.
 */
public final class ViewFollower {

  /** {@code REPLCONF member ID} is answered with {@code +VIEW VIEW OFFSET} by a leading master. */
  public static final String OPTION = "member";

  public static final String LEADING = "VIEW";
  public static final String NOT_LEADING = "NOTLEADING";

  private final LosslessParticipant participant;

  /** The master's offset when the link began; announcements before it come from the backlog. */
  private long linkedAt = Long.MAX_VALUE;

  private @Nullable View announced;

  ViewFollower(LosslessParticipant participant) {
    this.participant = participant;
  }

  /** Checks the master's reply to {@link #OPTION}. Returns null if the handshake may continue. */
  @Nullable Rejection checkReply(String reply) {
    String[] fields = reply.split(" ", -1);
    boolean leads =
        fields.length == 3 && fields[0].equals("+" + LEADING) && fields[2].matches("\\d{1,18}");
    Optional<View> view = leads ? ViewText.view(fields[1]) : Optional.empty();
    if (view.filter(participant.state()::mayFollow).isPresent()) {
      linkedAt = Long.parseLong(fields[2]);
      return null;
    }
    if (!participant.isManaged()) {
      return null;
    }
    long era = participant.state().view().map(View::era).orElse(0L);
    boolean sameGroup = view.map(v -> v.era() == era).orElse(reply.startsWith("-" + NOT_LEADING));
    return sameGroup || era == 0
        ? new Rejection(
            CloseReason.UNAVAILABLE,
            "it does not lead term " + participant.state().promised() + " or later")
        : new Rejection(
            CloseReason.OUTDATED,
            "it is not a master of this lossless group. This server may hold acknowledged writes,"
                + " so keep its files and start the other members: see 'sentinel status'");
  }

  /** Checks the reply of a FAILOVER target, which leads no term yet but must be managed. */
  @Nullable Rejection checkFailoverTargetReply(String reply) {
    return !participant.isManaged() || reply.startsWith("-" + NOT_LEADING)
        ? null
        : new Rejection(CloseReason.REJECTED, "it is not a replica of this lossless group");
  }

  /** Handles an announcement in the stream. Returns false if it is not part of this protocol. */
  boolean announced(String announcement) {
    if (participant.position().offset() < linkedAt) {
      return participant.isManaged();
    }
    if (announcement.equals(TermAnnouncer.DISSOLVED)) {
      participant.leave();
      linkedAt = Long.MAX_VALUE;
    }
    announced = ViewText.view(announcement).orElse(null);
    return true;
  }

  /** Whether the replica may acknowledge its offset. Stores an announced view first. */
  boolean mayAcknowledge() {
    View view = announced;
    if (view != null && !participant.storeView(view, linkedAt)) {
      return false;
    }
    announced = null;
    return !participant.isManaged() || participant.isDurable(Long.MAX_VALUE);
  }
}
