package io.sentinelha.server.replication.replica;

import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.server.replication.master.Terms;
import io.sentinelha.server.replication.replica.MasterLinkOwner.Loss;
import io.sentinelha.server.replication.view.Participant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The failover protocol on one link to a master: whether this replica may take that master's data,
 * and from when on its acknowledgements count.
 */
public final class ViewFollower {

  /** {@code REPLCONF member ID} is answered with {@code +VIEW VIEW OFFSET} by a leading master. */
  public static final String OPTION = "member";

  public static final String LEADING = "VIEW";
  public static final String NOT_LEADING = "NOTLEADING";

  private final Participant participant;

  /** The master's offset when the link began; announcements before it come from the backlog. */
  private long linkedAt = Long.MAX_VALUE;

  private @Nullable View announced;

  ViewFollower(Participant participant) {
    this.participant = participant;
  }

  /** Judges the master's reply to {@link #OPTION}; returns null if the handshake may go on. */
  Handshake.@Nullable Objection judge(String reply) {
    String[] words = reply.split(" ", -1);
    boolean leads =
        words.length == 3 && words[0].equals("+" + LEADING) && words[2].matches("\\d{1,18}");
    Optional<View> view = leads ? ViewText.view(words[1]) : Optional.empty();
    if (view.filter(participant.state()::mayFollow).isPresent()) {
      linkedAt = Long.parseLong(words[2]);
      return null;
    }
    if (!participant.isManaged()) {
      return null;
    }
    long era = participant.state().view().map(View::era).orElse(0L);
    boolean sameGroup = view.map(v -> v.era() == era).orElse(reply.startsWith("-" + NOT_LEADING));
    return sameGroup || era == 0
        ? new Handshake.Objection(
            Loss.NOT_NOW, "it does not lead term " + participant.state().promised() + " or later")
        : new Handshake.Objection(Loss.OUTDATED, "it is not a master of this lossless group");
  }

  /** The same for the target of a FAILOVER, which leads no term yet but must be able to. */
  Handshake.@Nullable Objection judgeSuccessor(String reply) {
    return !participant.isManaged() || reply.startsWith("-" + NOT_LEADING)
        ? null
        : new Handshake.Objection(Loss.REJECTED, "it is not a replica of this lossless group");
  }

  /** The stream carries an announcement; returns false if it is none of this protocol. */
  boolean announced(String word) {
    if (participant.position().offset() < linkedAt) {
      return participant.isManaged();
    }
    if (word.equals(Terms.DISSOLVED)) {
      participant.leave();
      linkedAt = Long.MAX_VALUE;
    }
    announced = ViewText.view(word).orElse(null);
    return true;
  }

  /** Whether the replica may acknowledge its offset. Stores an announced view first. */
  boolean mayAcknowledge() {
    View view = announced;
    if (view != null && !participant.follow(view)) {
      return false;
    }
    announced = null;
    return !participant.isManaged() || participant.isDurable(Long.MAX_VALUE);
  }
}
