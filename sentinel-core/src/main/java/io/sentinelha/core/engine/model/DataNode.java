package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Effect.Audience;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Rank;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Agenda;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A primary or a replica, as far as it is known: what it said, and what is being done to it. */
public final class DataNode {

  /** How far the pointing of a replica at a new primary has come. */
  public enum Reconfiguration {
    NONE,
    /** Told to follow. */
    SENT,
    /** Says that it follows. */
    IN_PROGRESS,
    /** Is connected. */
    DONE;

    public boolean isUnderWay() {
      return this == SENT || this == IN_PROGRESS;
    }
  }

  private static final int DEFAULT_PRIORITY = 100;
  private static final long REFUSED_HELLO_MILLIS = 500;

  public final WatchedPrimary primary;
  public final Endpoint address;
  public final Link link;

  // Our judgement.
  public long downSince = Times.NEVER;
  public long lastDownAt = Times.NEVER;
  public long upSince = Times.NEVER;
  public long restartedAt = Times.NEVER;

  /** Until when it was told to take no writes, because it is outdated. */
  public long fencedUntil = Times.NEVER;

  /** Since when it is known to take no writes for that; {@link Times#NEVER} when it is not. */
  private long fenceHeldSince = Times.NEVER;

  public boolean scriptKillSent;

  // Our requests.
  private long infoSentAt = Times.NEVER;
  private boolean infoInFlight;

  /** Questions that are open still and were put before the last one. */
  private int earlierInfos;

  public final HelloTurn hello = new HelloTurn();
  public long guardReadAt = Times.NEVER;
  public long guardFixedAt = Times.NEVER;
  public boolean guardInFlight;

  // What it says.
  public String runId = "";
  public Role reportedRole;
  public long reportedRoleSince;

  /** Whether the reported role was the first word after a time of being down. */
  public boolean returnedInRole;

  public long infoAt = Times.NEVER;

  public String infoText = "";
  public Optional<History> history = Optional.empty();
  public Optional<Rank> rank = Optional.empty();
  public int goodReplicas = -1;

  /** Who it said is attached to it. */
  public List<Endpoint> attached = List.of();

  // What it says as a replica.
  public long linkDownMillis;
  public Optional<Endpoint> follows = Optional.empty();
  public long followsSince;
  public boolean replicationUp;
  public int priority = DEFAULT_PRIORITY;
  public long offset;
  public boolean announced = true;

  /** Whether it keeps its data rather than follow its primary, which came back without any. */
  public boolean refusesEmpty;

  /** Whether it keeps its data because its primary came back without some of them. */
  public boolean keepsMore;

  public long keepsMoreSince = Times.NEVER;

  /** Whether it had to leave out a command of its primary. */
  public boolean isIncomplete;

  /** Whether it is reading its data from disk. */
  public boolean isLoading;

  /** Whether its start is long ago. */
  public boolean isLongUp;

  /** Whether it refuses to be told whom to follow. */
  public boolean isInCluster;

  /** In all databases; empty when it does not say. */
  public OptionalLong keys = OptionalLong.empty();

  /** Whether it has said that it is a primary since it is this one. */
  public boolean hasLed;

  /** Whether it was seen up to date with this primary, be it before a restart. */
  public boolean hasFollowed;

  /** Whether it has said that it follows the primary since that one has its place. */
  public boolean hasBeenItsReplica;

  // What is being done to it.
  public Reconfiguration reconfiguration = Reconfiguration.NONE;
  public long reconfiguringSince = Times.NEVER;
  public boolean beingPromoted;

  /** Whether it answered the order with an error, since it started and the primary last moved. */
  public boolean refusedPromotion;

  /** What it must read again after a restart. */
  public final Recovery recovery = new Recovery();

  /** When it last said that it was reading its data from disk. */
  public long lastLoadingAt = Times.NEVER;

  /** Orders that are to mend its role. */
  public final Insistence mending = new Insistence();

  /** Of a primary that was restarted. */
  public final Comeback comeback = new Comeback();

  /** For a choice that must not miss a write. */
  public final CutOff cutOff = new CutOff();

  /** Whom it was last told to follow, as long as the order may be repeated in another form. */
  public Optional<Endpoint> pointedAt = Optional.empty();

  DataNode(Context ctx, WatchedPrimary primary, Endpoint address, Role assumed, LinkId link) {
    this.primary = primary;
    this.address = address;
    this.link = new Link(link, Audience.DATA_NODE, ctx.now);
    this.reportedRole = assumed;
    this.reportedRoleSince = ctx.now;
    this.followsSince = ctx.now;
  }

  public boolean isDown() {
    return downSince != Times.NEVER;
  }

  /** Whether another address leads to the same process. */
  public boolean isAliasOf(DataNode other) {
    return other != this
        && !runId.isEmpty()
        && runId.equals(other.runId)
        && link.isOpen()
        && other.link.isOpen();
  }

  /** From now on it counts as down. */
  public void wentDown(long now) {
    downSince = now;
    lastDownAt = now;
  }

  public void cameBack(long now) {
    downSince = Times.NEVER;
    upSince = now;
    scriptKillSent = false;
  }

  /** Whether the node was not down at any time in the last {@code period}. */
  public boolean noDownFor(long now, long period) {
    return Times.passed(now, lastDownAt, period);
  }

  /** Whether the last INFO came at most {@code age} ago. */
  public boolean hasInfoSince(long now, long age) {
    return infoAt != Times.NEVER && now - infoAt <= age;
  }

  /** Asks for INFO when the last request is older than the period. */
  public void askInfo(Context ctx, long period, PrimarySettings settings, Agenda agenda) {
    if (infoInFlight || !link.canSend(1)) {
      return;
    }
    if (infoSentAt == Times.NEVER || agenda.due(ctx.now, infoSentAt + period)) {
      askInfoNow(ctx, settings);
    }
  }

  /** Asks for INFO now, behind what was just sent, even if an earlier question is still open. */
  public void askInfoNow(Context ctx, PrimarySettings settings) {
    if (infoInFlight) {
      earlierInfos++;
    }
    infoInFlight = true;
    infoSentAt = ctx.now;
    link.send(ctx, new Request.Info(), settings.renamedCommands());
  }

  /** When the last report was asked for; {@link Times#NEVER} if a newer one is wanted. */
  public long infoAskedAt() {
    return infoInFlight ? Times.NEVER : infoSentAt;
  }

  /** The next look asks for INFO at once. */
  public void wantInfo() {
    infoSentAt = Times.NEVER;
  }

  public void infoAnswered() {
    if (earlierInfos > 0) {
      earlierInfos--;
    } else {
      infoInFlight = false;
    }
  }

  /** The node answered an order to pause its writes. */
  public void writesPaused(Optional<String> error, long now) {
    if (error.isPresent() || fencedUntil <= now) {
      fenceHeldSince = Times.NEVER;
    } else if (fenceHeldSince == Times.NEVER) {
      fenceHeldSince = now;
    }
  }

  /** Whether it took no writes any more, for being outdated, when it made its last report. */
  public boolean isFenced() {
    return fenceHeldSince != Times.NEVER && fencedUntil > infoAt && infoAskedAt() >= fenceHeldSince;
  }

  /** Whether the last report may be older than what the node was last told to do. */
  public boolean isReportOutdated() {
    return infoInFlight;
  }

  /** Returns when the next hello is due. */
  public long helloAnswered(Context ctx, boolean accepted, long period) {
    // A node that refuses is tried again soon: it may be loading, or its ACL may just be mended.
    return hello.answered(ctx, accepted ? period : Math.min(period, REFUSED_HELLO_MILLIS));
  }

  /** Takes in what the node says of itself, but for its role. */
  public void reported(NodeInfo info, long now) {
    takeReplication(info, now);
    takeData(info, now);
    attached = info.replicas().stream().map(primary::known).toList();
    cutOff.takeReport(info.fencedIn(), now);
    cutOff.reportCame();
    comeback.reported(this, now);
    infoAt = now;
    infoText = info.text();
  }

  private void takeReplication(NodeInfo info, long now) {
    linkDownMillis = info.linkDownSeconds() * 1_000;
    Optional<Endpoint> said = info.primary().map(primary::known);
    if (said.isPresent() && !said.equals(follows)) {
      follows = said;
      followsSince = now;
    }
    boolean lostPrimary = replicationUp && info.linkUp().equals(Optional.of(false));
    if (lostPrimary && followsPrimary()) {
      primary.node().wantInfo(); // Whoever is made a replica cuts its own ones off.
    }
    replicationUp = info.linkUp().orElse(replicationUp);
    priority = info.priority().orElse(priority);
    offset = info.replicaOffset().orElse(offset);
    if (info.role().equals(Optional.of(Role.PRIMARY))) {
      offset = info.history().map(History::offset).orElse(offset); // It may be chosen as it is.
    }
    announced = info.announced().orElse(announced);
    goodReplicas = info.goodReplicas().orElse(-1);
  }

  private void takeData(NodeInfo info, long now) {
    refusesEmpty = info.refusesEmpty();
    takeRefusal(info, now);
    isIncomplete = info.isIncomplete();
    isLoading = info.isLoading();
    isLongUp = info.isLongUp();
    lastLoadingAt = isLoading ? now : lastLoadingAt;
    isInCluster = info.isInCluster();
    keys = info.keys().isPresent() ? info.keys() : keys;
    history = info.history().or(() -> history);
    rank = info.rank();
    hasBeenItsReplica |= info.primary().isPresent() && followsPrimary();
    hasFollowed |= followsPrimary() && info.linkUp().orElse(false);
  }

  /** One that was promoted has not asked the primary again: its last word holds. */
  private void takeRefusal(NodeInfo info, long now) {
    if (info.keepsMore() && !keepsMore) {
      keepsMoreSince = now;
      primary.node().wantInfo(); // With what has it come back?
    }
    boolean isSilent = info.role().equals(Optional.of(Role.PRIMARY));
    boolean stillHolds = keepsMore && isSilent && followsPrimary() && info.keys().orElse(0) > 0;
    keepsMore = info.keepsMore() || stillHolds;
  }

  public boolean followsPrimary() {
    return follows.equals(Optional.of(primary.node().address));
  }

  /**
   * The node says that it has another role.
   *
   * @param returned whether that is its first word after a time of being down
   */
  public void changedRole(Role role, boolean returned, long now) {
    reportedRole = role;
    reportedRoleSince = now;
    returnedInRole = returned;
    if (this != primary.node()) {
      followsSince = now;
    }
  }

  /** Assumes a role until the node says otherwise; what it said in its old position is void. */
  void assume(Role role, long now) {
    reportedRole = role;
    reportedRoleSince = now;
    followsSince = now;
    returnedInRole = false;
    hasLed = false;
  }

  /** What was asked on a connection that is gone will not be answered. */
  public void connectionRenewed() {
    infoInFlight = false;
    earlierInfos = 0;
    hello.connectionRenewed();
    guardInFlight = false;
    guardReadAt = Times.NEVER;
    pointedAt = Optional.empty();
    cutOff.connectionRenewed();
    wantInfo();
  }

  /** Forgets what was being done to the node; what it said stays. */
  void clearTasks() {
    downSince = Times.NEVER;
    lastDownAt = Times.NEVER;
    restartedAt = Times.NEVER;
    scriptKillSent = false;
    reconfiguration = Reconfiguration.NONE;
    reconfiguringSince = Times.NEVER;
    mending.over();
    comeback.over();
    beingPromoted = false;
    refusedPromotion = false;
    hasBeenItsReplica = false;
    keepsMore = false; // That was about a primary of before.
    goodReplicas = -1;
    wantInfo();
    hello.want();
  }

  /** All but the text of the last report, on which nothing depends. */
  void pass(Archive archive) {
    link.pass(archive);
    passJudgement(archive);
    passRequests(archive);
    passReport(archive);
    passTasks(archive);
  }

  private void passJudgement(Archive archive) {
    downSince = archive.number(downSince);
    lastDownAt = archive.number(lastDownAt);
    upSince = archive.number(upSince);
    restartedAt = archive.number(restartedAt);
    scriptKillSent = archive.flag(scriptKillSent);
    fencedUntil = archive.number(fencedUntil);
    fenceHeldSince = archive.number(fenceHeldSince);
  }

  private void passRequests(Archive archive) {
    infoSentAt = archive.number(infoSentAt);
    infoInFlight = archive.flag(infoInFlight);
    hello.pass(archive);
    guardReadAt = archive.number(guardReadAt);
    guardFixedAt = archive.number(guardFixedAt);
    guardInFlight = archive.flag(guardInFlight);
  }

  private void passReport(Archive archive) {
    runId = archive.value(String.class, runId);
    reportedRole = archive.value(Role.class, reportedRole);
    reportedRoleSince = archive.number(reportedRoleSince);
    returnedInRole = archive.flag(returnedInRole);
    infoAt = archive.number(infoAt);
    history = archive.optional(History.class, history);
    goodReplicas = archive.small(goodReplicas);
    linkDownMillis = archive.number(linkDownMillis);
    follows = archive.optional(Endpoint.class, follows);
    followsSince = archive.number(followsSince);
    replicationUp = archive.flag(replicationUp);
    priority = archive.small(priority);
    offset = archive.number(offset);
    announced = archive.flag(announced);
    refusesEmpty = archive.flag(refusesEmpty);
    keepsMore = archive.flag(keepsMore);
    rank = archive.optional(Rank.class, rank);
    keepsMoreSince = archive.number(keepsMoreSince);
    isIncomplete = archive.flag(isIncomplete);
    isLoading = archive.flag(isLoading);
    isInCluster = archive.flag(isInCluster);
    keys = archive.value(OptionalLong.class, keys);
    hasFollowed = archive.flag(hasFollowed);
    hasBeenItsReplica = archive.flag(hasBeenItsReplica);
    hasLed = archive.flag(hasLed);
    lastLoadingAt = archive.number(lastLoadingAt);
    mending.pass(archive);
    recovery.pass(archive);
    earlierInfos = archive.small(earlierInfos);
    attached = archive.list(Endpoint.class, attached);
    cutOff.pass(archive);
    comeback.pass(archive);
    refusedPromotion = archive.flag(refusedPromotion);
    isLongUp = archive.flag(isLongUp);
  }

  private void passTasks(Archive archive) {
    reconfiguration = archive.value(Reconfiguration.class, reconfiguration);
    reconfiguringSince = archive.number(reconfiguringSince);
    beingPromoted = archive.flag(beingPromoted);
    pointedAt = archive.optional(Endpoint.class, pointedAt);
  }

  public void reconfigure(Reconfiguration stage, long now) {
    reconfiguration = stage;
    reconfiguringSince = now;
  }
}
