package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The mutable state that the parts of one {@link ClusterNode} share. */
final class ClusterContext {

  final ClusterMember self;
  final LocalSupervisor supervisor;
  final RandomGenerator random;
  final List<ClusterEffect> outputs = new ArrayList<>();

  ClusterPolicy policy;
  long now;
  final long startedAt;

  AcceptorState acceptor;
  Optional<DurableClusterState.Pledge> pledge;
  boolean away;
  List<NodeName> seek;
  List<AcceptorState> former;
  Epoch silence;

  Optional<PendingJoin> pendingJoin = Optional.empty();
  Optional<PaxosRound> round = Optional.empty();
  long roundUntil;

  /** The highest proposal number seen. */
  ProposalNumber highest = ProposalNumber.NONE;

  final List<PendingChange> pendingChanges = new ArrayList<>();

  /** How many pending changes, from the first on, the current round proposes. */
  int inRound;

  final List<PendingConfirmation> confirming = new ArrayList<>();
  long nextRoundAt;

  /** When this node accepted a proposal whose outcome it does not know yet. */
  long acceptedAt;

  /** By id, when each voter that is not in the roster was first seen. */
  SortedMap<String, Long> nonMemberVoters = new TreeMap<>();

  final SortedMap<NodeName, DiscoveredNode> discovered = new TreeMap<>();

  /** How many other nodes the last discovery returned. */
  int discoveredCount;

  long heartbeatAt;
  long cleanAt;
  long tickAt;
  SortedMap<String, MemberHealth> health = new TreeMap<>();

  ClusterContext(
      ClusterMember self,
      ClusterPolicy policy,
      DurableClusterState saved,
      LocalSupervisor supervisor,
      RandomGenerator random,
      long now) {
    this.self = self;
    this.policy = policy;
    this.supervisor = supervisor;
    this.random = random;
    this.now = now;
    this.startedAt = now;
    this.acceptor = saved.ledger();
    this.acceptedAt = acceptor.accepted().isPresent() ? now : Long.MAX_VALUE;
    this.pledge = saved.pledge();
    this.away = saved.away();
    this.seek = saved.seek();
    this.former = saved.former();
    this.silence = saved.silence();
    trackMembers();
  }

  Roster roster() {
    return acceptor.roster();
  }

  boolean isAlone() {
    return roster().members().size() <= 1;
  }

  /** The members except this node. */
  Stream<ClusterMember> others() {
    return roster().members().stream().filter(m -> !m.id().equals(self.id()));
  }

  /** The saved state of a cluster that this node has left. */
  Optional<AcceptorState> former(String cluster) {
    return former.stream().filter(l -> l.roster().cluster().equals(cluster)).findFirst();
  }

  /** Tracks the health of exactly the other members of the roster. */
  void trackMembers() {
    SortedMap<String, MemberHealth> after = new TreeMap<>();
    others().forEach(member -> after.put(member.id(), healthOf(member.id())));
    health = after;
  }

  MemberHealth healthOf(String id) {
    return health.getOrDefault(id, MemberHealth.initial(now));
  }

  void send(NodeName to, ClusterMessage message) {
    outputs.add(new ClusterEffect.Send(to, new Envelope(roster().cluster(), self, message)));
  }

  void sendRoster(ClusterMember to) {
    send(to.name(), new ClusterMessage.Install(roster()));
  }

  void sendOthers(ClusterMessage message) {
    others().forEach(m -> send(m.name(), message));
  }

  void answer(long request, ClusterError refusal, String text) {
    if (request != 0) {
      outputs.add(new ClusterEffect.Answer(request, Optional.of(refusal), text));
    }
  }

  void answer(long request) {
    if (request != 0) {
      outputs.add(new ClusterEffect.Answer(request, Optional.empty(), ""));
    }
  }

  void announce(String event, String text) {
    outputs.add(new ClusterEffect.Announce(event, text));
  }

  /** The number of reachable members, including this one. */
  int running() {
    int others = (int) health.values().stream().filter(n -> !n.isDown()).count();
    return roster().has(self.id()) ? others + 1 : others;
  }

  boolean reachesMajority() {
    return roster().exists() && running() >= roster().majority();
  }

  /** Whether all reachable members have this roster version or a later one. */
  boolean allHave(long version) {
    return health.values().stream().filter(n -> !n.isDown()).allMatch(n -> n.version() >= version);
  }

  /**
   * Whether this is the first reachable, up-to-date member of the roster. That member does the
   * tasks that only one needs to do.
   */
  boolean isCoordinator() {
    for (ClusterMember member : roster().members()) {
      if (member.id().equals(self.id())) {
        return true;
      }
      MemberHealth other = healthOf(member.id());
      if (!other.isDown() && other.version() >= roster().version()) {
        return false;
      }
    }
    return false;
  }

  Map<String, Long> downTimes() {
    Map<String, Long> all = new TreeMap<>();
    health.forEach((id, healthOf) -> {
      if (healthOf.isDown()) {
        all.put(id, healthOf.silence(now));
      }
    });
    return all;
  }
}
