package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Explores every order and loss of messages while a few members change the roster and elect
 * leaders. Nodes lose their volatile state whenever that can make a difference.
 */
final class RosterModel {

  /** The voting rule under test. */
  interface VoteRule {
    boolean mayVote(
        AcceptorState ledger, String voter, String candidate, long electorate, Epoch epoch);
  }

  /**
   * What is tried.
   *
   * @param nodes how many; those of the first list come first
   * @param changes who wants what: each is tried once, at any moment
   * @param candidates each stands once, at any moment
   * @param epochs elections take place in epochs up to this one
   */
  record Plan(
      int nodes,
      Roster first,
      SortedMap<String, RosterChange> changes,
      Set<String> candidates,
      int epochs) {}

  private record Letter(String from, String to, ClusterMessage.Paxos body) {}

  private record Stand(Epoch epoch, long electorate, int needed, Set<String> votes) {}

  private record Node(
      AcceptorState ledger, Optional<PaxosRound> round, Epoch voted, Optional<Stand> stand) {
    Node with(AcceptorState other) {
      return new Node(other, round, voted, stand);
    }

    Node with(Optional<PaxosRound> other) {
      return new Node(ledger, other, voted, stand);
    }
  }

  private record State(
      SortedMap<String, Node> nodes,
      Set<Letter> letters,
      Set<String> wanting,
      Set<String> candidates,
      SortedMap<Long, String> leaders,
      SortedMap<Long, RosterChange> agreed) {
    Node node(String id) {
      return Objects.requireNonNull(nodes.get(id));
    }
  }

  private final Plan plan;
  private final VoteRule rule;
  private final Set<State> seen = new HashSet<>();
  private final Deque<State> todo = new ArrayDeque<>();
  private Optional<String> broken = Optional.empty();

  RosterModel(Plan plan, VoteRule rule) {
    this.plan = plan;
    this.rule = rule;
  }

  /** The number of distinct states visited. */
  int states() {
    return seen.size();
  }

  /** Visits all states, and returns the first violation. */
  Optional<String> explore() {
    SortedMap<String, Node> nodes = new TreeMap<>();
    for (int i = 0; i < plan.nodes(); i++) {
      nodes.put(
          Character.toString('a' + i),
          new Node(AcceptorState.of(plan.first()), Optional.empty(), Epoch.ZERO, Optional.empty()));
    }
    visit(
        new State(
            nodes,
            Set.of(),
            plan.changes().keySet(),
            plan.candidates(),
            new TreeMap<>(),
            new TreeMap<>()));
    while (!todo.isEmpty() && broken.isEmpty()) {
      State state = todo.pop();
      state.wanting().forEach(id -> propose(state, id));
      state.letters().forEach(letter -> deliver(state, letter));
      state.candidates().forEach(id -> stand(state, id));
      state.nodes().forEach((id, node) -> node.stand().ifPresent(s -> collect(state, id, s)));
    }
    return broken;
  }

  private void visit(State state) {
    if (seen.add(state)) {
      todo.push(state);
    }
  }

  private static <T> Set<T> without(Set<T> set, T one) {
    Set<T> rest = new HashSet<>(set);
    rest.remove(one);
    return rest;
  }

  /** Builds a successor state. */
  private final class Draft {
    final SortedMap<String, Node> nodes;
    final Set<Letter> letters;
    final SortedMap<Long, String> leaders;
    final SortedMap<Long, RosterChange> agreed;

    Draft(State from) {
      nodes = new TreeMap<>(from.nodes());
      letters = new HashSet<>(from.letters());
      leaders = new TreeMap<>(from.leaders());
      agreed = new TreeMap<>(from.agreed());
    }

    Node node(String id) {
      return Objects.requireNonNull(nodes.get(id));
    }

    void lead(Epoch epoch, String id) {
      String other = leaders.putIfAbsent(epoch.value(), id);
      if (other != null && !other.equals(id)) {
        broken = Optional.of("two leaders in epoch " + epoch + ": " + other + " and " + id);
      }
    }

    void agree(ClusterMessage.Agreed news) {
      RosterChange other = agreed.putIfAbsent(news.version(), news.change());
      if (other != null && !other.equals(news.change())) {
        broken = Optional.of("two versions " + news.version() + ": " + other + news.change());
      }
    }
  }

  private void propose(State state, String id) {
    Node node = state.node(id);
    RosterChange wanted = Objects.requireNonNull(plan.changes().get(id));
    Roster roster = node.ledger().roster();
    if (!roster.has(id) || roster.validate(wanted).isPresent()) {
      return;
    }
    Draft draft = new Draft(state);
    PaxosRound round =
        PaxosRound.begin(
            node.ledger().next(), node.ledger().promised().next(id), wanted, roster.majority());
    draft.nodes.put(id, node.with(Optional.of(round)));
    tell(draft, id, round.prepare());
    visit(done(draft, without(state.wanting(), id), state.candidates()));
  }

  private State done(Draft draft, Set<String> wanting, Set<String> candidates) {
    draft.letters.removeIf(letter -> isDead(draft.node(letter.to()), letter.body()));
    return new State(draft.nodes, draft.letters, wanting, candidates, draft.leaders, draft.agreed);
  }

  /** Whether a message can no longer have an effect; dropping it saves many states. */
  private static boolean isDead(Node node, ClusterMessage.Paxos body) {
    AcceptorState ledger = node.ledger();
    if (body.version() < ledger.next()) {
      return true;
    }
    if (body instanceof ClusterMessage.Prepare prepare) {
      return prepare.attempt().compareTo(ledger.promised()) < 0;
    }
    if (body instanceof ClusterMessage.Accept accept) {
      return accept.attempt().compareTo(ledger.promised()) < 0;
    }
    if (body instanceof ClusterMessage.Promise || body instanceof ClusterMessage.Accepted) {
      return node.round().isEmpty()
          || (body instanceof ClusterMessage.Promise && node.round().get().proposal().isPresent());
    }
    return false;
  }

  /** Sends to all members; the sender receives it at once. */
  private void tell(Draft draft, String from, ClusterMessage.Paxos body) {
    List<String> members =
        draft.node(from).ledger().roster().members().stream().map(ClusterMember::id).toList();
    for (String to : members) {
      if (!to.equals(from)) {
        draft.letters.add(new Letter(from, to, body));
      }
    }
    if (members.contains(from)) {
      take(draft, new Letter(from, from, body));
    }
  }

  private void deliver(State state, Letter letter) {
    Draft draft = new Draft(state);
    draft.letters.remove(letter);
    take(draft, letter);
    visit(done(draft, state.wanting(), state.candidates()));
  }

  private void take(Draft draft, Letter letter) {
    Node node = draft.node(letter.to());
    ClusterMessage.Paxos body = letter.body();
    if (body instanceof ClusterMessage.Prepare prepare) {
      answer(draft, letter, node.ledger().prepare(prepare, node.voted(), Optional.empty()));
    } else if (body instanceof ClusterMessage.Accept accept) {
      answer(draft, letter, node.ledger().accept(accept, node.voted()));
    } else if (body instanceof ClusterMessage.Promise promise) {
      proceed(draft, letter, node, round -> round.promised(letter.from(), promise));
    } else if (body instanceof ClusterMessage.Accepted accepted) {
      proceed(draft, letter, node, round -> round.accepted(letter.from(), accepted));
    } else if (body instanceof ClusterMessage.Agreed agreed
        && agreed.version() == node.ledger().next()) {
      install(draft, letter.to(), agreed);
    }
  }

  private void answer(Draft draft, Letter letter, AcceptorState.Response entry) {
    draft.nodes.put(letter.to(), draft.node(letter.to()).with(entry.ledger()));
    if (entry.answer() instanceof ClusterMessage.Refused) {
      return;
    }
    Letter back = new Letter(letter.to(), letter.from(), entry.answer());
    if (letter.to().equals(letter.from())) {
      take(draft, back);
    } else {
      draft.letters.add(back);
    }
  }

  private void proceed(Draft draft, Letter letter, Node node, UnaryOperator<PaxosRound> step) {
    if (node.round().isEmpty()) {
      return;
    }
    PaxosRound before = node.round().get();
    PaxosRound after = step.apply(before);
    draft.nodes.put(letter.to(), node.with(Optional.of(after)));
    if (before.proposal().isEmpty() && after.proposal().isPresent()) {
      tell(draft, letter.to(), after.proposal().get());
    }
    Optional<ClusterMessage.Agreed> agreed = after.agreed();
    if (agreed.isPresent() && before.agreed().isEmpty()) {
      draft.agree(agreed.get());
      if (agreed.get().version() == draft.node(letter.to()).ledger().next()) {
        List<String> old =
            node.ledger().roster().members().stream()
                .map(ClusterMember::id)
                .filter(id -> !id.equals(letter.to()))
                .toList();
        old.forEach(to -> draft.letters.add(new Letter(letter.to(), to, agreed.get())));
        install(draft, letter.to(), agreed.get());
      }
    }
  }

  private void install(Draft draft, String id, ClusterMessage.Agreed agreed) {
    Node node = draft.node(id);
    Roster next = node.ledger().roster().with(agreed.change(), agreed.floor());
    boolean sameVoters = next.electorate() == node.ledger().roster().electorate();
    // Another electorate ends the candidacy: its votes were for a majority that is none any more.
    draft.nodes.put(
        id,
        new Node(
            node.ledger().with(next),
            Optional.empty(),
            node.voted(),
            sameVoters ? node.stand() : Optional.empty()));
    for (ClusterMember member : next.members()) {
      if (!node.ledger().roster().has(member.id())) {
        Node fresh = draft.node(member.id());
        draft.nodes.put(member.id(), fresh.with(fresh.ledger().with(next))); // It installs it.
      }
    }
  }

  private void stand(State state, String id) {
    Node node = state.node(id);
    Roster roster = node.ledger().roster();
    for (int e = 1; e <= plan.epochs(); e++) {
      Epoch epoch = new Epoch(e);
      if (epoch.isAfter(node.voted())
          && rule.mayVote(node.ledger(), id, id, roster.electorate(), epoch)) {
        Draft draft = new Draft(state);
        Stand stand = new Stand(epoch, roster.electorate(), roster.majority(), Set.of(id));
        draft.nodes.put(id, new Node(node.ledger(), node.round(), epoch, Optional.of(stand)));
        count(draft, id, stand);
        visit(done(draft, state.wanting(), without(state.candidates(), id)));
      }
    }
  }

  private void collect(State state, String id, Stand stand) {
    state
        .nodes()
        .forEach((voter, node) -> {
          boolean may =
              !voter.equals(id)
                  && stand.epoch().isAfter(node.voted())
                  && rule.mayVote(node.ledger(), voter, id, stand.electorate(), stand.epoch());
          if (may) {
            Draft draft = new Draft(state);
            draft.nodes.put(
                voter, new Node(node.ledger(), node.round(), stand.epoch(), node.stand()));
            Set<String> votes = new TreeSet<>(stand.votes());
            votes.add(voter);
            Stand more = new Stand(stand.epoch(), stand.electorate(), stand.needed(), votes);
            Node candidate = draft.node(id);
            draft.nodes.put(
                id,
                new Node(
                    candidate.ledger(), candidate.round(), candidate.voted(), Optional.of(more)));
            count(draft, id, more);
            visit(done(draft, state.wanting(), state.candidates()));
          }
        });
  }

  private static void count(Draft draft, String id, Stand stand) {
    if (stand.votes().size() >= stand.needed()) {
      draft.lead(stand.epoch(), id);
    }
  }

  static Roster roster(int members) {
    List<ClusterMember> list = new ArrayList<>();
    for (int i = 0; i < members; i++) {
      list.add(member(Character.toString('a' + i)));
    }
    list.sort(Comparator.comparing(ClusterMember::id));
    return Roster.NONE.with(new RosterChange.Bootstrap("x", list, new TreeMap<>()), Epoch.ZERO);
  }

  static ClusterMember member(String id) {
    return new ClusterMember(new NodeName(id, "10.0.0.1", 0), id);
  }
}
