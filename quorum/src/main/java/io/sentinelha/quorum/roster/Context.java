package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** The mutable state that the parts of one {@link ClusterNode} share. */
final class Context {

  final Member self;
  final Surroundings around;
  final RandomGenerator random;
  final List<Output> outputs = new ArrayList<>();

  Rules rules;
  long now;
  final long startedAt;

  Ledger ledger;
  Optional<Saved.Pledge> pledge;
  boolean away;
  List<NodeName> seek;
  List<Ledger> former;
  Epoch silence;

  Optional<Entry> entry = Optional.empty();
  Optional<Round> round = Optional.empty();
  long roundUntil;

  /** The highest proposal number seen. */
  Attempt highest = Attempt.NONE;

  List<Wanted> wanted = List.of();

  /** How many pending changes, from the first on, the current round proposes. */
  int inRound;

  List<Confirming> confirming = List.of();
  long nextRoundAt;

  /** When this node accepted a proposal whose outcome it does not know yet. */
  long acceptedAt;

  /** By id, when each voter that is not in the roster was first seen. */
  SortedMap<String, Long> strangers = new TreeMap<>();

  SortedMap<NodeName, Sighting> sightings = new TreeMap<>();

  /** How many other nodes the last discovery returned. */
  int sought;

  long beatAt;
  long cleanAt;
  long tickAt;
  SortedMap<String, Neighbour> neighbours = new TreeMap<>();

  Context(
      Member self,
      Rules rules,
      Saved saved,
      Surroundings around,
      RandomGenerator random,
      long now) {
    this.self = self;
    this.rules = rules;
    this.around = around;
    this.random = random;
    this.now = now;
    this.startedAt = now;
    this.ledger = saved.ledger();
    this.acceptedAt = ledger.accepted().isPresent() ? now : Long.MAX_VALUE;
    this.pledge = saved.pledge();
    this.away = saved.away();
    this.seek = saved.seek();
    this.former = saved.former();
    this.silence = saved.silence();
    meetNeighbours();
  }

  Roster roster() {
    return ledger.roster();
  }

  /** The saved state of a cluster that this node has left. */
  Optional<Ledger> former(String cluster) {
    return former.stream().filter(l -> l.roster().cluster().equals(cluster)).findFirst();
  }

  /** Tracks the health of exactly the other members of the roster. */
  void meetNeighbours() {
    SortedMap<String, Neighbour> after = new TreeMap<>();
    for (Member member : roster().members()) {
      if (!member.id().equals(self.id())) {
        after.put(member.id(), neighbours.getOrDefault(member.id(), Neighbour.unheard(now)));
      }
    }
    neighbours = after;
  }

  Neighbour neighbour(String id) {
    return neighbours.getOrDefault(id, Neighbour.unheard(now));
  }

  void send(NodeName to, Message message) {
    outputs.add(new Output.Send(to, new Letter(roster().cluster(), self, message)));
  }

  void sendOthers(Message message) {
    roster().members().stream()
        .filter(m -> !m.id().equals(self.id()))
        .forEach(m -> send(m.name(), message));
  }

  void answer(long request, Refusal refusal, String words) {
    if (request != 0) {
      outputs.add(new Output.Answer(request, Optional.of(refusal), words));
    }
  }

  void answer(long request) {
    if (request != 0) {
      outputs.add(new Output.Answer(request, Optional.empty(), ""));
    }
  }

  void news(String event, String words) {
    outputs.add(new Output.News(event, words));
  }

  /** The number of reachable members, including this one. */
  int running() {
    int others = (int) neighbours.values().stream().filter(n -> !n.isDown()).count();
    return roster().has(self.id()) ? others + 1 : others;
  }

  boolean hearsMajority() {
    return roster().exists() && running() >= roster().majority();
  }

  /** Whether all reachable members have this roster version or a later one. */
  boolean allHave(long version) {
    return neighbours.values().stream()
        .filter(n -> !n.isDown())
        .allMatch(n -> n.beat().map(Message.Beat::version).orElse(0L) >= version);
  }

  /**
   * Whether this is the first reachable, up-to-date member of the roster. That member does the
   * tasks that only one needs to do.
   */
  boolean leads() {
    for (Member member : roster().members()) {
      if (member.id().equals(self.id())) {
        return true;
      }
      Neighbour other = neighbour(member.id());
      long has = other.beat().map(Message.Beat::version).orElse(0L);
      if (!other.isDown() && has >= roster().version()) {
        return false;
      }
    }
    return false;
  }

  Map<String, Long> silences() {
    Map<String, Long> all = new TreeMap<>();
    neighbours.forEach(
        (id, neighbour) -> {
          if (neighbour.isDown()) {
            all.put(id, neighbour.silence(now));
          }
        });
    return all;
  }
}
