package io.sentinelha.cli.hook;

import io.sentinelha.core.engine.TextValidator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Counts the supervisors' answers to one question of a hook. Each is identified by its ID. */
final class Tally {

  /** A supervisor that has lost its state lists fewer peers than any group has. */
  private static final int FEWEST_PEERS = 2;

  // Places in an answer to START-ROLE.
  private static final int EPOCH = 1;
  private static final int DETAIL = 4;

  private final int named;
  private final Map<List<String>, Set<String>> votes = new HashMap<>();
  private final Set<String> supervisors = new HashSet<>();
  private final Set<String> redisSentinels = new HashSet<>();
  private final Set<String> obstacles = new TreeSet<>();
  private int mostPeers;

  /**
   * @param named how many supervisors the hook's profile or options name
   */
  Tally(int named) {
    this.named = named;
  }

  void addPeerCount(int count) {
    mostPeers = Math.max(mostPeers, count);
  }

  void addVote(String id, List<String> answer) {
    supervisors.add(id);
    List<String> vote = new ArrayList<>(answer);
    if (vote.indexOf("unassigned") == DETAIL) {
      vote.set(EPOCH, "0"); // A start without a role is safe in any epoch.
    }
    votes.computeIfAbsent(vote, any -> new HashSet<>()).add(id);
  }

  void addUndecided(String id, String reason) {
    supervisors.add(id);
    obstacles.add(TextValidator.visible(reason));
  }

  void addRedisSentinel(String id, String address) {
    redisSentinels.add(id);
    obstacles.add(address + " is a Redis Sentinel or an older version");
  }

  void addFailure(String reason) {
    obstacles.add(reason);
  }

  /**
   * The profile dates from the installation, and may name machines that were retired since. So its
   * count applies only until a supervisor reports today's.
   */
  private boolean isMajority(int count) {
    int size = mostPeers >= FEWEST_PEERS ? 1 + mostPeers : Math.max(named, 1 + mostPeers);
    return 2 * count > size;
  }

  /** The answer of a majority; empty without one. */
  List<String> answer() {
    return votes.entrySet().stream()
        .filter(vote -> isMajority(vote.getValue().size()))
        .map(Map.Entry::getKey)
        .findAny()
        .or(this::withoutRole)
        .orElse(List.of());
  }

  /** Supervisors that disagree on whether a replica may sync decide that once it runs. */
  private Optional<List<String>> withoutRole() {
    Set<String> voters = new HashSet<>();
    votes.forEach((vote, ids) -> voters.addAll(vote.indexOf("replica") == 0 ? ids : Set.of()));
    return votes.keySet().stream()
        .filter(vote -> vote.indexOf("unassigned") == DETAIL && isMajority(voters.size()))
        .findAny();
  }

  /** Whether that many further supervisors could change the result. */
  boolean dependsOn(int outstanding) {
    int mostVotes = votes.values().stream().mapToInt(Set::size).max().orElse(0);
    return outstanding > 0 && (!canAgree() || isMajority(mostVotes + outstanding));
  }

  /** Whether enough supervisors run to agree on a later question. */
  boolean canAgree() {
    return isMajority(supervisors.size());
  }

  /** Whether a majority runs, but only if those count that cannot answer a hook. */
  boolean needsRedisSentinels() {
    return !canAgree() && isMajority(supervisors.size() + redisSentinels.size());
  }

  boolean isAnyReachable() {
    return !supervisors.isEmpty() || !redisSentinels.isEmpty();
  }

  /** What the hook is waiting for. */
  String obstacles() {
    if (!answer().isEmpty()) {
      return "a majority answers " + answer().get(0);
    }
    return obstacles.isEmpty() ? "the supervisors do not agree yet" : String.join("; ", obstacles);
  }
}
