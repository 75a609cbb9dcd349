package io.sentinelha.server.replication.master;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.View;
import io.sentinelha.server.replication.view.LosslessParticipant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the master's view in a lossless group: computes the confirmed offset from the members'
 * acknowledgements, and changes the replica set.
 */
public final class ReplicaSetKeeper {

  private static final Logger log = LoggerFactory.getLogger(ReplicaSetKeeper.class);

  /** A replica reconnects once a second, so a shorter absence does not show that it has stopped. */
  private static final long REPLACED_AFTER_MILLIS = 1_200;

  private final LongSupplier clock;
  private final ReplicationContext parts;
  private final LosslessParticipant participant;

  /** By member ID, the time since which the member has been disconnected. */
  private final Map<String, Long> absentSince = new HashMap<>();

  /** When members were added that have not yet taken the place of an absent one, oldest first. */
  private final Deque<Long> additions = new ArrayDeque<>();

  public ReplicaSetKeeper(ReplicationContext parts) {
    this.clock = parts.engine()::now;
    this.parts = parts;
    this.participant = parts.participant();
  }

  /** The offset up to which writes are confirmed; -1 if there is none. */
  long confirmedOffset() {
    ServerState state = participant.state();
    long offset = state.leading() ? state.view().orElseThrow().confirmedOffset(this::offsetOf) : -1;
    return offset >= 0 && participant.isDurable(offset) ? offset : -1;
  }

  private long offsetOf(String id) {
    if (id.equals(participant.state().id())) {
      return parts.history().offset();
    }
    ConnectedReplica replica = parts.replicas().member(id);
    return replica == null ? -1 : replica.acknowledgedInTerm();
  }

  /** Whether a server has stored the current view, and so has caught up. */
  public boolean hasStoredView(String id) {
    return offsetOf(id) >= 0;
  }

  /** Stores a changed view and has it announced. Returns false if it cannot be saved. */
  public boolean amend(View next) {
    if (!participant.save(participant.state().amend(next))) {
      return false;
    }
    log.info("View of this master: {}", next);
    parts.replicas().all().forEach(replica -> replica.knowsTermAt = Long.MAX_VALUE);
    return true;
  }

  /** Proposes a set with this server. Returns false if that cannot be saved. */
  public boolean add(View view, Member member) {
    ReplicaSet next = view.newestSet().with(member);
    boolean isSaved = amend(view.propose(next));
    if (isSaved && next.members().size() > view.newestSet().members().size()) {
      additions.add(clock.getAsLong());
    }
    return isSaved;
  }

  /** Completes a change of the replica set once enough members have stored it. */
  public void commit() {
    View view = participant.state().view().orElse(null);
    if (view != null
        && view.sets().size() > 1
        && participant.state().leading()
        && participant.isDurable(
            parts.history().offset())) { // The master counts toward the quorum.
      View committed = view.commit(this::hasStoredView);
      if (!committed.equals(view)) {
        amend(committed);
      }
    }
  }

  /** Applies sync-replicas and sync-member-timeout to the replica set. Runs every 100 ms. */
  public void cron() {
    if (!participant.state().leading()) {
      absentSince.clear();
      additions.clear();
      return;
    }
    View view = participant.state().view().orElseThrow();
    int k = (int) Math.min(parts.settings().syncReplicas.value(), 999_999_999);
    ReplicaSet wanted = new ReplicaSet(k, view.newestSet().members());
    long timeout = 1000 * parts.settings().memberTimeout.value();
    additions.removeIf(addedAt -> clock.getAsLong() - addedAt > timeout);
    for (Member member : view.newestSet().members()) {
      long absent = absentMillis(member);
      // With fewer than 2k+1 members, one more failure would block the next change of the set.
      if (timeout == 0 || wanted.members().size() <= 2L * k + 1) {
        continue;
      }
      if (absent > timeout) {
        log.warn("Replica {} has been absent for sync-member-timeout and is removed", member);
        wanted = wanted.without(member);
      } else if (absent > REPLACED_AFTER_MILLIS && additions.poll() != null) {
        // Otherwise it would count as the one failure that a view change tolerates.
        log.warn("Replica {} is absent and is removed, because a new member has joined", member);
        wanted = wanted.without(member);
      }
    }
    if (!wanted.equals(view.newestSet())) {
      amend(view.propose(wanted));
    }
    commit();
  }

  private long absentMillis(Member member) {
    String id = member.id();
    if (id.equals(participant.state().id()) || parts.replicas().member(id) != null) {
      absentSince.remove(id);
      return 0;
    }
    return clock.getAsLong() - absentSince.computeIfAbsent(id, any -> clock.getAsLong());
  }
}
