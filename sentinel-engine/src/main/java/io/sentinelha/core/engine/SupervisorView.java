package io.sentinelha.core.engine;

import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.view.View;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An immutable snapshot of a supervisor's state, safe to read from any thread. Times are on the
 * engine's clock, and -1 means never.
 *
 * @param tiltSince when tilt mode was entered; -1 outside tilt mode
 * @param tilts how often tilt mode was entered since the start
 * @param savingFails whether the last attempt to save failed
 * @param periods the tunable periods by wire name, in order, in milliseconds
 * @param simulatedFailures bits of SENTINEL SIMULATE-FAILURE: 1 after an election, 2 after a
 *     promotion
 * @param primaries by name, in the order in which they were added
 * @param electorate empty without a cluster, where all supervisors of a master vote
 * @param addressesOfNames the IP addresses to which each host name has last resolved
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
    Optional<Electorate> electorate,
    Map<String, List<String>> addressesOfNames) {

  public SupervisorView {
    primaries = Collections.unmodifiableMap(new LinkedHashMap<>(primaries));
  }

  /** A view of a supervisor that is in no cluster. */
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
        Optional.empty(),
        Map.of());
  }

  /**
   * One monitored master with its replicas and peers.
   *
   * @param address the address given to clients: the promoted replica once its promotion is saved
   * @param node the data node, which during a failover is the former master
   * @param objectivelyDownSince -1 when it is not
   * @param failover the stage of this supervisor's own failover, by its wire name
   * @param guardUnsatisfied whether the master refuses writes for lack of good replicas
   * @param promotable how many replicas could be promoted without a wait
   * @param restraint what blocks automatic failover, if anything
   * @param lastLoss the data lost in the last failover or restart
   * @param outage the timeline since the master was marked as down; empty while it is up
   * @param eligibility of each replica, by its address
   * @param zones of those nodes and peers whose zone is known
   * @param leftAlone the nodes that the supervisors do not make replicas, with the reason
   * @param heldBackBy present while {@code address} must not be given to clients
   * @param stock present for a lossless group of Redis or Valkey servers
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
      List<IgnoredHello> ignoredHellos,
      ProxyState proxies,
      Map<Endpoint, LeftAlone> leftAlone,
      Optional<View> rememberedView,
      StandbyView standby,
      Optional<LineChange> heldBackBy,
      Optional<StockView> stock) {

    private PrimaryView withPeers(List<PeerView> others) {
      return new PrimaryView(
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
          others,
          restraint,
          lastLoss,
          outage,
          eligibility,
          zones,
          ignoredHellos,
          proxies,
          leftAlone,
          rememberedView,
          standby,
          heldBackBy,
          stock);
    }

    /** The master's node, and then its replicas. */
    public Stream<NodeView> nodes() {
      return Stream.concat(Stream.of(node), replicas.stream());
    }

    /** Whether a replica could replace the master. */
    public Eligibility eligibilityOf(NodeView replica) {
      return eligibility.getOrDefault(replica.address(), Eligibility.ELIGIBLE);
    }

    /** The zone of a node or a peer; empty if it is not known. */
    public String zoneOf(Endpoint nodeOrPeer) {
      return zones.getOrDefault(nodeOrPeer, "");
    }

    /** Whether this supervisor is running a failover of this master. */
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

  /** The answer to SENTINEL CKQUORUM. As in Redis, a peer counts until it is marked as down. */
  public QuorumCheck checkQuorum(PrimaryView master) {
    return checkQuorum(master, peer -> !peer.isDown());
  }

  /** Whether these peers and this supervisor could carry out an automatic failover. */
  public QuorumCheck checkQuorum(PrimaryView master, Predicate<PeerView> isUp) {
    return QuorumCheck.of(
        count(master, canVote(), isUp.and(peer -> !peer.abstains())),
        count(master, tiltSince < 0, isUp.and(peer -> !peer.isInTilt())),
        count(master, !savingFails, isUp.and(PeerView::votes)),
        voters(master),
        master.settings().quorum(),
        master.restraint());
  }

  private int count(PrimaryView master, boolean self, Predicate<PeerView> filter) {
    long peers = master.peers().stream().filter(p -> isVoter(p.runId())).filter(filter).count();
    return (int) peers + (self && isVoter(myId) ? 1 : 0);
  }

  /** A copy with newer information on which peers cannot vote. */
  public SupervisorView withAbstentions(Map<Endpoint, Boolean> abstains) {
    return withPeers(p -> p.with(abstains.getOrDefault(p.address(), p.abstains()), p.isInTilt()));
  }

  /** A copy that knows which peers abstain only because they are in tilt mode. */
  public SupervisorView withPeersInTilt(Set<Endpoint> inTilt) {
    return withPeers(p -> p.with(p.abstains(), inTilt.contains(p.address())));
  }

  private SupervisorView withPeers(UnaryOperator<PeerView> change) {
    Map<String, PrimaryView> masters = new LinkedHashMap<>();
    primaries.forEach((name, master) ->
        masters.put(name, master.withPeers(master.peers().stream().map(change).toList())));
    return new SupervisorView(
        myId,
        currentEpoch,
        identity,
        tiltSince,
        tilts,
        savingFails,
        periods,
        simulatedFailures,
        masters,
        electorate,
        addressesOfNames);
  }

  /** The number of voters from which a majority is computed. */
  public int voters(PrimaryView master) {
    return electorate.map(Electorate::size).orElse(master.peers().size() + 1);
  }

  /** Whether the vote and down report of the supervisor with this id count. */
  public boolean isVoter(String id) {
    return electorate.map(e -> e.counts(id)).orElse(true);
  }

  /** The number of cluster members; 0 without a cluster. */
  public int members() {
    return electorate.map(e -> e.voters().size()).orElse(0);
  }

  /** The version of the member list; 0 without a cluster. */
  public long electorateVersion() {
    return Electorate.versionOf(electorate);
  }

  /**
   * Whether it takes a full part in elections. In tilt mode it only votes; while it cannot save its
   * state, it only reports a master as down.
   */
  public boolean canVote() {
    return tiltSince < 0 && !savingFails;
  }

  /**
   * One data node.
   *
   * @param downSince -1 when it is not subjectively down
   * @param follows the master that its INFO names, as clients know that node
   * @param hasFollowed whether it was ever seen connected to the group's master
   */
  public record NodeView(
      Endpoint address,
      boolean isPrimary,
      LinkView link,
      long downSince,
      LastInfo info,
      Role reportedRole,
      long reportedRoleSince,
      Optional<Endpoint> follows,
      boolean hasFollowed,
      NodeFlags flags) {

    public boolean isDown() {
      return downSince >= 0;
    }

    /** Whether it replies to pings. One that lost its data or refuses the login is down anyway. */
    public boolean isRunning(long now) {
      return link.connected()
          && link.lastReply() > downSince
          && now - link.lastReply() < LinkView.LATELY_MILLIS;
    }
  }

  /**
   * What the supervisor is doing with a node, as SENTINEL REPLICAS flags it.
   *
   * @param reconfiguration empty unless it is being reconfigured for a new master
   */
  public record NodeFlags(
      boolean beingPromoted,
      boolean scriptKillSent,
      boolean restarted,
      Optional<String> reconfiguration) {

    public static final NodeFlags NONE = new NodeFlags(false, false, false, Optional.empty());
  }

  /**
   * Another supervisor that monitors the same master.
   *
   * @param sharedBy how many masters use the link
   * @param heardAt when its last hello arrived, or else when it was discovered
   * @param votedFor its last reported vote
   * @param abstains whether its last INFO, at most ten seconds old, says that it cannot lead
   * @param isInTilt whether tilt mode is known to be the only reason for that
   * @param otherMaster the master in its last hello, if that is not this supervisor's
   * @param configEpoch the configuration epoch in its last hello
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
      boolean isPlain,
      boolean isInTilt,
      Optional<Endpoint> otherMaster,
      Epoch configEpoch) {

    /** Whether it would grant a vote. */
    public boolean votes() {
      return !abstains || isInTilt;
    }

    private PeerView with(boolean abstaining, boolean inTilt) {
      return new PeerView(
          runId,
          address,
          link,
          sharedBy,
          downSince,
          saysPrimaryIsDown,
          heardAt,
          votedFor,
          votedIn,
          abstaining,
          isPlain,
          inTilt,
          otherMaster,
          configEpoch);
    }

    public boolean isDown() {
      return downSince >= 0;
    }
  }
}
