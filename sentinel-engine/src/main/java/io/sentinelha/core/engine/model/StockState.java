package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.Votes;
import io.sentinelha.quorum.history.ReplicationPosition;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a supervisor keeps only for a lossless group of Redis or Valkey servers. */
public final class StockState {

  /**
   * A leader's wait for the replication ID under which its master gets replicas.
   *
   * @param seen the replication IDs that existed before the commit
   * @param committedAt {@link EngineTime#NEVER} until then
   */
  public record Closing(Epoch epoch, Set<String> seen, long committedAt) {}

  /**
   * A leader's progress in completing a change of the replica set.
   *
   * @param since when this step began
   * @param target the master's position after the proxies' connections were closed
   */
  public record Settling(Epoch epoch, Step step, long since, Optional<ReplicationPosition> target) {

    /** What it waits for. */
    public enum Step {
      MAJORITY,
      BARRIERS,
      MASTER,
      REPLICAS
    }
  }

  /** Where the master was, in one configuration, once a replica's process had ended. */
  public record Stop(Epoch epoch, ReplicationPosition at) {}

  /** The master has refused to list or close the proxies' connections. */
  public record Refusal(String error, long at) {}

  private StockMemory memory;

  /** The leaders for which this process has voted, since its configuration's epoch. */
  private final Set<StockMemory.Leader> supported = new LinkedHashSet<>();

  private Optional<GroupSummary> proposal = Optional.empty();
  private long configuredAt = EngineTime.NEVER;
  private long attemptMillis;
  private long announcedAt;
  private long reelectedAt = EngineTime.NEVER;
  private long doubtedAt;
  private long masterSeenAt = EngineTime.NEVER;
  private Optional<Closing> closing = Optional.empty();
  private Optional<Settling> settling = Optional.empty();
  private Optional<Refusal> refusal = Optional.empty();
  private final Map<Endpoint, Stop> stops = new LinkedHashMap<>();
  private boolean hasReplicaList;

  /** Second addresses of known servers, which are not learned from a peer again. */
  private final Set<Endpoint> duplicates = new LinkedHashSet<>();

  private long ticks;

  /** Paces the elections that change the replica set. */
  public final RetryBackoff changeRetry = new RetryBackoff();

  public final ReplicaPresence presence = new ReplicaPresence();

  StockState(DurableState.Primary saved) {
    hasReplicaList = !saved.replicas().isEmpty();
    memory = saved.stock();
  }

  /** Change it through {@link MonitoredMaster#remember}, which saves it. */
  public StockMemory memory() {
    return memory;
  }

  void remember(StockMemory next) {
    memory = next;
  }

  /** Notes this process's latest vote, and forgets those before an epoch. */
  public void voted(Votes votes, long oldestEpoch) {
    votes
        .candidate()
        .ifPresent(id -> supported.add(new StockMemory.Leader(votes.epoch().value(), id)));
    supported.removeIf(leader -> leader.epoch() < oldestEpoch);
  }

  /** Keeps the summary only if this process has voted for the leader of its configuration. */
  public void proposed(GroupSummary summary, StockMemory.Leader by) {
    if (supported.contains(by)) {
      proposal = Optional.of(summary);
    }
  }

  public Optional<GroupSummary> proposal() {
    return proposal;
  }

  /**
   * This supervisor has made or adopted a configuration.
   *
   * @param millisSinceVote 0 if it has not voted for that
   */
  public void configured(long now, long millisSinceVote) {
    configuredAt = now;
    attemptMillis = millisSinceVote;
  }

  /** When the configuration last changed. An earlier INFO may be of another history. */
  public long configuredAt() {
    return configuredAt;
  }

  /** The time from its vote to that configuration. */
  public long attemptMillis() {
    return attemptMillis;
  }

  /** This supervisor announces a configuration that it has made. */
  public void announced() {
    announcedAt = tick();
  }

  /** By {@link #tick}. */
  public long announcedAt() {
    return announcedAt;
  }

  /** No leader has made the new configuration, so what referred to one is void. */
  public void movedByLine() {
    proposal = Optional.empty();
    stops.clear();
  }

  public void doubted(long now) {
    doubtedAt = now;
  }

  /** Only INFO that was requested since then can make this supervisor vouch again. */
  public long doubtedAt() {
    return doubtedAt;
  }

  /** The master has reported its role. */
  public void masterSeen(long notBefore) {
    masterSeenAt = notBefore;
  }

  /** Whether the master of a new configuration has not been seen with its role yet. */
  public boolean awaitsMaster() {
    return configuredAt != EngineTime.NEVER && masterSeenAt <= configuredAt;
  }

  public Optional<Closing> closing() {
    return closing;
  }

  public void beginClosing(Epoch epoch, Set<String> seen) {
    closing = Optional.of(new Closing(epoch, seen, EngineTime.NEVER));
  }

  public void committed(long now) {
    closing = closing.map(open -> new Closing(open.epoch(), open.seen(), now));
  }

  public void endClosing() {
    closing = Optional.empty();
  }

  public Optional<Settling> settling() {
    return settling;
  }

  public void beginSettling(Epoch epoch, long now) {
    settling = Optional.of(new Settling(epoch, Settling.Step.MAJORITY, now, Optional.empty()));
  }

  /**
   * @param target present exactly for the step that waits for the replicas
   */
  public void advanceSettling(Settling.Step next, Optional<ReplicationPosition> target, long now) {
    settling = Optional.of(new Settling(settling.orElseThrow().epoch(), next, now, target));
  }

  public void endSettling() {
    settling = Optional.empty();
  }

  public Optional<Refusal> refusal() {
    return refusal;
  }

  /** The master's last answer to a request to close the proxies' connections. */
  public void barriersAnswered(Optional<String> error, long now) {
    refusal = error.map(text -> new Refusal(text, now));
  }

  /** Keeps the first position for each of the replicas that have ended, within one history. */
  public void replicasEnded(List<Endpoint> ended, Stop now) {
    stops.keySet().retainAll(ended);
    stops
        .values()
        .removeIf(
            stop -> !stop.epoch().equals(now.epoch()) || !stop.at().id().equals(now.at().id()));
    ended.forEach(at -> stops.putIfAbsent(at, now));
  }

  public Optional<Stop> stopOf(Endpoint replica) {
    return Optional.ofNullable(stops.get(replica));
  }

  /**
   * Whether the replicas are known from a file or a master's INFO. Hellos reveal only former
   * masters.
   */
  public boolean hasReplicaList() {
    return hasReplicaList;
  }

  public void replicasListed() {
    hasReplicaList = true;
  }

  public void duplicateRemoved(Endpoint address) {
    duplicates.add(address);
  }

  public boolean isDuplicate(Endpoint address) {
    return duplicates.contains(address);
  }

  /** When the master was last re-elected. */
  public long reelectedAt() {
    return reelectedAt;
  }

  void checkInvariants(String name) {
    Invariants.require(
        settling.stream()
            .allMatch(s -> s.target().isPresent() == (s.step() == Settling.Step.REPLICAS)),
        "only the last step of a change has a target",
        name);
    Invariants.require(
        stops.values().stream().map(stop -> stop.epoch() + stop.at().id()).distinct().count() <= 1,
        "all stops are in one configuration and one history",
        name);
    presence.checkInvariants(name);
  }

  /** A number that orders events exactly, even within one millisecond. */
  public long tick() {
    return ++ticks;
  }

  /**
   * The leader now attaches the servers. If one ignores that, the next election must wait longer.
   */
  public void reelected(Topology topology, long now) {
    reelectedAt = now;
    topology.replicas().stream()
        .filter(r -> r.isReachable() && !r.isReplicaOfMaster())
        .forEach(r -> r.roleRetry.sent(now));
  }
}
