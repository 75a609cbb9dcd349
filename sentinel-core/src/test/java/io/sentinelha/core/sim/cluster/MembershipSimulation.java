package io.sentinelha.core.sim.cluster;

import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.roster.ClusterEffect;
import io.sentinelha.quorum.roster.ClusterError;
import io.sentinelha.quorum.roster.ClusterMember;
import io.sentinelha.quorum.roster.ClusterNode;
import io.sentinelha.quorum.roster.ClusterPolicy;
import io.sentinelha.quorum.roster.DurableClusterState;
import io.sentinelha.quorum.roster.Envelope;
import io.sentinelha.quorum.roster.LocalSupervisor;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.Roster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One simulation run of the membership protocol, with a virtual clock, crashes, and a network that
 * drops and delays messages. Nodes hold elections while membership changes, and invariants are
 * checked after every step.
 */
final class MembershipSimulation {

  private record Event(long at, long order, Runnable what) {}

  private record Vote(String cluster, long electorate, Epoch epoch) {}

  /** One supervisor: its disk and, while it runs, its process. */
  final class Node implements LocalSupervisor {
    final ClusterMember self;
    final ClusterPolicy rules;
    long startTime;
    DurableClusterState disk = DurableClusterState.EMPTY;

    /** The highest epoch that it has voted in. It survives crashes. */
    Epoch epoch = Epoch.ZERO;

    /** The epoch of its last vote for the current master, reset when it joins another cluster. */
    Epoch voted = Epoch.ZERO;

    Optional<ClusterNode> process = Optional.empty();
    final SortedMap<String, String> shared = new TreeMap<>();
    final Map<Long, String> answers = new HashMap<>();
    final List<String> news = new ArrayList<>();
    int quorum = 2;
    boolean failingOver;
    int life;
    private Optional<Vote> standing = Optional.empty();
    private final Set<String> votes = new HashSet<>();

    Node(ClusterMember self, ClusterPolicy rules, long born) {
      this.self = self;
      this.rules = rules;
      this.startTime = born;
    }

    ClusterNode cluster() {
      return process.orElseThrow();
    }

    Roster roster() {
      return cluster().roster();
    }

    boolean runs() {
      return process.isPresent();
    }

    void start() {
      life++;
      note(this + " " + self.id() + " starts");
      process = Optional.of(new ClusterNode(self, rules, disk, this, random, now));
      disk = cluster().saved();
      if (roster().exists() || disk.isOut()) { // It may have crashed before applying them.
        shared.clear();
        shared.putAll(roster().shared());
      }
      tick(life);
    }

    /** Restarts it, unless it has been replaced meanwhile. */
    private void restartIfCurrent() {
      if (nodes.get(self.id()) == this) {
        start();
      }
    }

    void stop() {
      note(this + " " + self.id() + " stops");
      process = Optional.empty();
      standing = Optional.empty();
    }

    /** A replacement with the same name, an empty disk and a new ID. */
    Node replacement(String id) {
      return new Node(new ClusterMember(self.name(), id), rules, now);
    }

    private void tick(int ofLife) {
      if (runs() && life == ofLife) {
        cluster().tick(now);
        applyOutputs();
        at(now + 100, () -> tick(ofLife));
      }
    }

    /** Saves the state and then performs the outputs. It may crash before any of these steps. */
    void applyOutputs() {
      List<ClusterEffect> outputs = cluster().drain();
      DurableClusterState saved = cluster().saved();
      if (!saved.equals(disk) && dies()) {
        return;
      }
      disk = saved;
      check(this);
      for (ClusterEffect output : outputs) {
        if (dies()) {
          return;
        }
        applyOutputs(output);
      }
    }

    private boolean dies() {
      crashPoints++;
      boolean isFatal = crashPoints == fatalCrashPoint;
      if (isFatal || (crashes > 0 && random.nextInt(crashes) == 0)) {
        stop();
        at(now + (isFatal ? downMillis : random.nextInt(3_000)), this::restartIfCurrent);
        return true;
      }
      return false;
    }

    private void applyOutputs(ClusterEffect output) {
      if (output instanceof ClusterEffect.Send send) {
        deliver(this, send.to(), () -> find(send.to()).ifPresent(to -> to.receive(send.letter())));
        return;
      }
      note(this + " " + self.id() + " " + output);
      if (output instanceof ClusterEffect.Answer answer) {
        answers.put(
            answer.request(),
            answer.refusal().map(ClusterError::name).orElse("OK") + answer.text());
      } else if (output instanceof ClusterEffect.Installed installed) {
        standing = Optional.empty();
        if (installed.isReset()) {
          shared.clear();
          voted = Epoch.ZERO;
        }
        shared.putAll(installed.roster().shared());
      } else if (output instanceof ClusterEffect.Announce some) {
        news.add(some.event());
      }
    }

    private void receive(Envelope letter) {
      if (runs()) {
        cluster().receive(now, letter);
        applyOutputs();
      }
    }

    void startElection() {
      if (!runs() || !roster().exists()) {
        return;
      }
      Epoch next = epoch.next(); // Regardless of the epochs that others have seen.
      Vote asked = new Vote(roster().cluster(), roster().electorate(), next);
      standing = Optional.of(asked);
      votes.clear();
      roster().members().stream()
          .map(ClusterMember::id)
          .flatMap(id -> Optional.ofNullable(nodes.get(id)).stream())
          .forEach(node -> deliver(this, node, () -> node.asked(this, asked)));
      roster().plain().stream()
          .flatMap(id -> Optional.ofNullable(plain.get(id)).stream())
          .forEach(other ->
              deliver(
                  this.toString(),
                  other.id,
                  () -> {
                    if (other.votes(next)) {
                      deliver(other.id, this.toString(), () -> given(other.id, asked));
                    }
                  }));
    }

    private void vote(Epoch in) {
      if (!in.isAfter(epoch)) {
        throw broken("one vote for each epoch", this + " votes again in " + in);
      }
      voted = in;
      epoch = in;
    }

    private void asked(Node candidate, Vote vote) {
      if (runs()
          && vote.epoch().isAfter(voted)
          && cluster().mayVote(candidate.self.id(), vote.electorate(), vote.epoch())) {
        vote(vote.epoch());
        deliver(this, candidate, () -> candidate.given(self.id(), vote));
      }
    }

    /**
     * Handles a vote request from Redis Sentinel, which knows no member lists. A node that has left
     * the cluster no longer monitors the master and does not vote.
     */
    boolean votesFor(RedisSentinelVoter candidate, Epoch asked) {
      boolean votes =
          runs()
              && roster().cluster().equals(candidate.cluster)
              && asked.isAfter(voted)
              && cluster().mayVote(candidate.id, 0, asked);
      if (votes) {
        vote(asked);
      }
      return votes;
    }

    private void given(String by, Vote vote) {
      if (runs() && standing.equals(Optional.of(vote))) {
        votes.add(by);
        int voters = roster().members().size() + roster().plain().size();
        if (votes.size() >= Ballot.majority(voters)) {
          elected(self.id(), vote.cluster(), vote.epoch());
        }
      }
    }

    @Override
    public Epoch voted() {
      return epoch;
    }

    @Override
    public boolean isFailingOver() {
      return failingOver;
    }

    @Override
    public int highestQuorum() {
      return quorum;
    }

    @Override
    public SortedMap<String, String> shared() {
      return shared;
    }

    @Override
    public long startTime() {
      return startTime;
    }

    @Override
    public String host() {
      return self.name().host();
    }

    @Override
    public int port() {
      return 26_379;
    }

    @Override
    public String toString() {
      return self.name().name();
    }
  }

  final Random random;
  final SortedMap<String, Node> nodes = new TreeMap<>();

  /** The Redis Sentinels in the group, by ID. */
  final SortedMap<String, RedisSentinelVoter> plain = new TreeMap<>();

  long now;

  /** A process crashes at one in this many crash points; 0 for never. */
  int crashes;

  /** The number of crash points passed so far. */
  int crashPoints;

  /** The crash point at which the process is killed. It restarts after {@link #downMillis}. */
  int fatalCrashPoint;

  int downMillis;
  int lossPercent;
  int elections;

  /** The elected leaders, by cluster and epoch. */
  final Map<String, String> leaders = new HashMap<>();

  /** The transcript. */
  final List<String> lines = new ArrayList<>();

  private final long seed;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private final Set<String> cuts = new TreeSet<>();
  private final Map<String, String> versions = new HashMap<>();
  private long order;

  MembershipSimulation(long seed) {
    this.seed = seed;
    this.random = new Random(seed);
  }

  /** Adds a node. Number 1 has the ID {@code a} and the name sup1, and so on. */
  Node add(int number, ClusterPolicy rules) {
    String id = Character.toString('a' + number - 1);
    Node node =
        new Node(
            new ClusterMember(new NodeName("sup" + number, "10.0.0." + number, 0), id),
            rules,
            number);
    nodes.put(id, node);
    return node;
  }

  void replace(Node old, Node by) {
    old.stop();
    nodes.remove(old.self.id());
    nodes.put(by.self.id(), by);
  }

  void at(long when, Runnable what) {
    events.add(new Event(when, order++, what));
  }

  void note(String what) {
    lines.add(String.format("%8.3f %s", now / 1e3, what));
  }

  void run(long millis) {
    long end = now + millis;
    while (!events.isEmpty() && events.peek().at() <= end) {
      Event event = events.poll();
      now = event.at();
      event.what().run();
    }
    now = end;
  }

  void elected(String who, String cluster, Epoch epoch) {
    elections++;
    note(who + " is elected in " + epoch + " of " + cluster);
    String other = leaders.putIfAbsent(cluster + " " + epoch, who);
    if (other != null && !other.equals(who)) {
      throw broken("one leader for each epoch", other + " and " + who);
    }
  }

  private Optional<Node> find(NodeName name) {
    return nodes.values().stream().filter(n -> n.self.name().equals(name)).findFirst();
  }

  private void deliver(Node from, NodeName to, Runnable arrival) {
    find(to).ifPresent(node -> deliver(from, node, arrival));
  }

  private void deliver(Node from, Node to, Runnable arrival) {
    if (to != null) {
      deliver(from.toString(), to.toString(), arrival);
    }
  }

  void deliver(String from, String to, Runnable arrival) {
    if (random.nextInt(100) < lossPercent) {
      return;
    }
    at(
        now + 1 + random.nextInt(20),
        () -> {
          if (!cuts.contains(from + ">" + to)) {
            arrival.run();
          }
        });
  }

  /** Partitions two sides from each other in both directions. */
  void cut(List<?> one, List<?> other) {
    note("cut: " + one + " | " + other);
    for (Object a : one) {
      for (Object b : other) {
        cuts.add(a + ">" + b);
        cuts.add(b + ">" + a);
      }
    }
  }

  /** Drops messages in one direction only. */
  void cutOneWay(Node from, Node to) {
    note("cut: " + from + " > " + to);
    cuts.add(from + ">" + to);
  }

  void heal() {
    note("no cuts");
    cuts.clear();
  }

  private void check(Node node) {
    Roster roster = node.roster();
    if (!roster.exists()) {
      return;
    }
    if (!roster.has(node.self.id())) {
      throw broken("nobody acts by a list without itself", node.toString());
    }
    plain.values().forEach(other -> other.onHello(node));
    String list = roster.members() + " " + roster.plain() + " " + roster.shared();
    String other = versions.putIfAbsent(roster.cluster() + " " + roster.version(), list);
    if (other != null && !other.equals(list)) {
      throw broken("one list for each version", roster.version() + ": " + other + " and " + list);
    }
  }

  MembershipViolation broken(String rule, String how) {
    return new MembershipViolation(
        rule, "seed " + seed + ", t=" + now + " ms: " + rule + ": " + how);
  }

  /** Thrown when an invariant is violated. */
  static final class MembershipViolation extends AssertionError {
    private static final long serialVersionUID = 1;

    final String rule;

    MembershipViolation(String rule, String message) {
      super(message);
      this.rule = rule;
    }
  }
}
