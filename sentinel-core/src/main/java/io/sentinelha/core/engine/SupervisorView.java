package io.sentinelha.core.engine;

import io.sentinelha.quorum.Epoch;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What may be shown of a supervisor: one moment of its state, immutable, safe to read from any
 * thread. Moments are of the engine's clock, so that the reader counts ages itself; -1 is never.
 *
 * @param tiltSince since when the supervisor distrusts its clock; -1 when it does not
 * @param tilts how often it has done so since it began
 * @param savingFails whether the last attempt to save failed
 * @param periods the tunable periods by wire name, in order, in milliseconds
 * @param simulatedFailures the crashes that were ordered: 1 after an election, 2 after a promotion
 * @param primaries by name, in the order in which they were added
 * @param electorate who votes; empty when all do that watch a primary
 */
public record SupervisorView(
    String myId,
    Epoch currentEpoch,
    DurableState.Identity identity,
    long tiltSince,
    long tilts,
    boolean savingFails,
    Map<String, Long> periods,
    int simulatedFailures,
    Map<String, PrimaryView> primaries,
    Optional<Electorate> electorate) {

  public SupervisorView {
    primaries = Collections.unmodifiableMap(new LinkedHashMap<>(primaries));
  }

  /** One of a supervisor that is in no cluster. */
  public SupervisorView(
      String myId,
      Epoch currentEpoch,
      DurableState.Identity identity,
      long tiltSince,
      long tilts,
      boolean savingFails,
      Map<String, Long> periods,
      int simulatedFailures,
      Map<String, PrimaryView> primaries) {
    this(
        myId,
        currentEpoch,
        identity,
        tiltSince,
        tilts,
        savingFails,
        periods,
        simulatedFailures,
        primaries,
        Optional.empty());
  }

  /**
   * One watched primary.
   *
   * @param address where clients are sent: the promoted replica from the moment at which its
   *     promotion is known and durable
   * @param node the data node, which during a failover is the former primary
   * @param objectivelyDownSince -1 when it is not
   * @param failover the stage of this supervisor's own failover, by its wire name
   * @param guardUnsatisfied whether too few replicas keep up for the primary to take writes
   * @param promotable how many replicas could be promoted now
   * @param restraint why no failover begins by itself, if none may
   * @param lastLoss what the last failover cost, or a restart without one
   * @param outage what was seen since it was found down; empty while it is not
   * @param eligibility of each replica, by its address
   * @param zones of those nodes and peers whose zone is known
   */
  public record PrimaryView(
      String name,
      Endpoint address,
      NodeView node,
      Epoch configEpoch,
      PrimarySettings settings,
      long objectivelyDownSince,
      String failover,
      boolean forced,
      boolean guardUnsatisfied,
      int promotable,
      List<NodeView> replicas,
      List<PeerView> peers,
      Optional<Restraint> restraint,
      Optional<Account.Loss> lastLoss,
      List<Account.Moment> outage,
      Map<Endpoint, Eligibility> eligibility,
      Map<Endpoint, String> zones,
      List<IgnoredHello> ignoredHellos) {

    /** The released constructor. */
    public PrimaryView(
        String name,
        Endpoint address,
        NodeView node,
        Epoch configEpoch,
        PrimarySettings settings,
        long objectivelyDownSince,
        String failover,
        boolean forced,
        boolean guardUnsatisfied,
        int promotable,
        List<NodeView> replicas,
        List<PeerView> peers,
        Optional<Restraint> restraint,
        Optional<Account.Loss> lastLoss,
        List<Account.Moment> outage) {
      this(
          name,
          address,
          node,
          configEpoch,
          settings,
          objectivelyDownSince,
          failover,
          forced,
          guardUnsatisfied,
          promotable,
          replicas,
          peers,
          restraint,
          lastLoss,
          outage,
          Map.of(),
          Map.of(),
          List.of());
    }

    /** Whether a replica could replace the master. */
    public Eligibility eligibilityOf(NodeView replica) {
      return eligibility.getOrDefault(replica.address(), Eligibility.ELIGIBLE);
    }

    /** The zone of a node or a peer; empty if it is not known. */
    public String zoneOf(Endpoint nodeOrPeer) {
      return zones.getOrDefault(nodeOrPeer, "");
    }

    /** Whether this supervisor is failing it over. */
    public boolean isFailingOver() {
      return !failover.equals("none");
    }

    /** {@code ok}, {@code sdown} or {@code odown}. */
    public String status() {
      if (objectivelyDownSince >= 0) {
        return "odown";
      }
      return node.isDown() ? "sdown" : "ok";
    }
  }

  /** Whether a failover of a primary could be agreed on and led now. */
  public QuorumCheck checkQuorum(PrimaryView primary) {
    int peers =
        (int)
            primary.peers().stream()
                .filter(p -> !p.isDown() && !p.abstains() && isVoter(p.runId()))
                .count();
    int usable = canVote() && isVoter(myId) ? peers + 1 : peers;
    return QuorumCheck.of(
        usable, voters(primary), primary.settings().quorum(), primary.restraint());
  }

  /** Among how many a majority is counted. */
  public int voters(PrimaryView primary) {
    return electorate.map(Electorate::size).orElse(primary.peers().size() + 1);
  }

  /** Whether somebody's opinion and vote count. */
  public boolean isVoter(String id) {
    return electorate.map(e -> e.counts(id)).orElse(true);
  }

  /** How many vote, where that was agreed on; 0 otherwise. */
  public int members() {
    return electorate.map(e -> e.voters().size()).orElse(0);
  }

  /** The version of that agreement; 0 when there is none. */
  public long electorateVersion() {
    return Electorate.versionOf(electorate);
  }

  /** Whether this supervisor itself can agree to anything: it must trust its clock and its disk. */
  public boolean canVote() {
    return tiltSince < 0 && !savingFails;
  }

  /**
   * One data node.
   *
   * @param downSince -1 when it is not subjectively down
   * @param infoAt when it last reported; -1 for never
   * @param reconfiguration empty unless it is being pointed at a new primary
   * @param goodReplicas what a guarded primary reported; -1 when it did not
   * @param isIncomplete whether it had to leave out a command of its primary
   * @param isLoading whether it is reading its data from disk
   * @param isInCluster whether it refuses to be told whom to follow
   * @param keys how many it holds; empty when it does not say
   * @param hasFollowed whether it was seen up to date with a primary, be it before a restart
   */
  public record NodeView(
      Endpoint address,
      boolean isPrimary,
      String runId,
      LinkView link,
      long downSince,
      boolean beingPromoted,
      boolean scriptKillSent,
      boolean restarted,
      Optional<String> reconfiguration,
      long infoAt,
      String infoText,
      Role reportedRole,
      long reportedRoleSince,
      long linkDownMillis,
      boolean replicationUp,
      Optional<Endpoint> follows,
      int priority,
      long offset,
      boolean announced,
      int goodReplicas,
      Optional<History> history,
      boolean isIncomplete,
      boolean isLoading,
      boolean isInCluster,
      OptionalLong keys,
      boolean hasFollowed) {

    public boolean isDown() {
      return downSince >= 0;
    }
  }

  /**
   * Another supervisor that watches the same primary.
   *
   * @param sharedBy how many primaries use the link
   * @param heardAt when its last hello came; before the first one, when the peer became known
   * @param votedFor the last vote that it told; empty for none
   * @param abstains whether it said, at most ten seconds ago, that it cannot vote
   */
  public record PeerView(
      String runId,
      Endpoint address,
      LinkView link,
      int sharedBy,
      long downSince,
      boolean saysPrimaryIsDown,
      long heardAt,
      Optional<String> votedFor,
      Epoch votedIn,
      boolean abstains,
      boolean isPlain) {

    public boolean isDown() {
      return downSince >= 0;
    }
  }
}
