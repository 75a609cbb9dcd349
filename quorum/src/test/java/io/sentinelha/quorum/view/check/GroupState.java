package io.sentinelha.quorum.view.check;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One state of the model, and the step that led to it. */
final class GroupState {

  final Server[] servers;
  final Leader[] leaders;

  /** By write: the earliest term in which a master confirmed it. */
  Map<Character, Term> confirmed = Map.of();

  /** Every server that has existed, at each address that it had or that a view gave it. */
  Set<Member> existing = Set.of();

  /** The view that the supervisors have saved, however long ago. */
  Optional<View> remembered = Optional.empty();

  /** How many supervisors have lost it since. */
  int forgetful;

  /** How often each limited action has occurred; see {@link Action#unit}. */
  long used;

  @Nullable String violation;

  private int histories;
  private final @Nullable GroupState previous;
  private final Action action;
  private final int actor;
  private final int peer;

  GroupState(Server[] servers, Leader[] leaders) {
    this(servers, leaders, null, Action.LEAD, 0, 0);
  }

  private GroupState(
      Server[] servers,
      Leader[] leaders,
      @Nullable GroupState previous,
      Action action,
      int actor,
      int peer) {
    this.servers = servers;
    this.leaders = leaders;
    this.previous = previous;
    this.action = action;
    this.actor = actor;
    this.peer = peer;
  }

  /** A successor in which the two servers named may be changed. */
  GroupState step(Action next, int server, int other) {
    GroupState copy = new GroupState(servers.clone(), leaders.clone(), this, next, server, other);
    copy.servers[server] = servers[server].copy();
    if (other != server) {
      copy.servers[other] = servers[other].copy();
    }
    copy.confirmed = confirmed;
    copy.existing = existing;
    copy.remembered = remembered;
    copy.forgetful = forgetful;
    copy.histories = histories;
    copy.used = used + (next.isLimited() ? next.unit() : 0);
    return copy;
  }

  void remember(Collection<Member> members) {
    if (!existing.containsAll(members)) {
      existing = Set.copyOf(Stream.concat(existing.stream(), members.stream()).toList());
    }
  }

  String newHistory() {
    return "h" + ++histories;
  }

  /** The steps from the initial state, each with the resulting state of the server that took it. */
  String trace() {
    Deque<String> lines = new ArrayDeque<>();
    for (GroupState at = this; at.previous != null; at = at.previous) {
      lines.addFirst(
          "  " + at.action.describe(at.actor, at.peer) + "\n      " + at.servers[at.actor]);
    }
    return String.join("\n", lines);
  }
}
