package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Agenda;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.failover.ReplicaSelection.Circumstances;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.DataNode.Reconfiguration;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Ordering;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Handover;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.Opinion;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a leader does: choose a replica, promote it, point the others at it, tell everybody. */
public final class Promotion {

  private static final String LOADING = "LOADING";

  /** How long all have to hear of a new primary at most before the former one cuts its clients. */
  private static final long NEWS_MILLIS = 150;

  /** Redis Sentinel does not say what it has heard, but needs no longer. */
  private static final long PLAIN_NEWS_MILLIS = 40;

  private Promotion() {}

  public static void run(Context ctx, WatchedPrimary primary, Agenda agenda) {
    Failover before;
    do {
      before = primary.failover();
      step(ctx, primary, agenda);
    } while (primary.failover() != before);
  }

  private static void step(Context ctx, WatchedPrimary primary, Agenda agenda) {
    if (primary.failover() instanceof Selecting selecting) {
      if (Affirmation.isMeant(primary)) {
        Affirmation.won(ctx, primary, selecting);
      } else if (primary.switchover.isEmpty()) {
        select(ctx, primary, selecting, agenda);
      } else if (PlannedFailover.isComplete(ctx, primary)
          && Lossless.isReady(ctx, primary, selecting, agenda)) {
        promote(ctx, primary, selecting, Switchover.target(ctx, primary));
      }
    } else if (primary.failover() instanceof Ordering ordering) {
      order(ctx, primary, ordering, agenda);
    } else if (primary.failover() instanceof AwaitingPromotion awaiting) {
      await(ctx, primary, awaiting, agenda);
    } else if (primary.failover() instanceof Reconfiguring reconfiguring) {
      reconfigure(ctx, primary, reconfiguring, agenda);
    }
  }

  /** What the choice of a replica depends on at this moment. */
  public static Circumstances circumstances(Context ctx, WatchedPrimary primary) {
    DataNode node = primary.node();
    Circumstances plain =
        new Circumstances(
            ctx.now,
            primary.isDown(),
            primary.isDown() ? downMillis(ctx.now, node) : 0,
            primary.settings.downAfterMillis(),
            ctx.tuning.of(Period.PING_PERIOD),
            ctx.tuning.of(Period.INFO_PERIOD),
            lineage(ctx, primary),
            node.keys.orElse(0) > 0,
            node.link.isRefused(),
            Long.MAX_VALUE,
            continued(ctx, primary),
            primary.settings.offsetFirst() || primary.settings.isLossless());
    boolean someCatchUp = primary.replicas().stream().anyMatch(r -> !r.recovery.isOver());
    return someCatchUp
        ? plain.with(ReplicaSelection.select(List.copyOf(primary.replicas()), plain))
        : plain;
  }

  /**
   * The primary's history. It may have begun a new one since it last reported here, of which a
   * replica that went on to follow it tells.
   */
  private static Optional<History> lineage(Context ctx, WatchedPrimary primary) {
    Optional<History> reported = primary.node().history;
    if (ctx.release.isFirst() || reported.isEmpty()) {
      return reported;
    }
    Optional<History> lost = primary.node().comeback.lost(primary);
    if (lost.isPresent()) {
      return lost; // Who has copied what the primary came back with has lost it, too.
    }
    String before = reported.get().id();
    return primary.replicas().stream()
        .filter(r -> !r.isDown() && ReplicaSelection.isLinkedLately(r))
        .flatMap(r -> r.history.stream())
        .filter(h -> h.previousId().equals(before))
        .max(Comparator.comparingLong(History::offset))
        .or(() -> reported);
  }

  /** The histories that those replicas go on from which can be asked. */
  private static Set<String> continued(Context ctx, WatchedPrimary primary) {
    if (ctx.release.isFirst()) {
      return Set.of();
    }
    Set<String> all = new HashSet<>();
    for (DataNode replica : primary.replicas()) {
      replica
          .history
          .filter(h -> !replica.isDown() && h.forkedAt() >= 0)
          .ifPresent(h -> all.add(h.previousId()));
    }
    return all;
  }

  /**
   * For how long the primary has been gone. A tilt may have noticed it much later than the replicas
   * lost it, and they must not be found too old for that.
   */
  private static long downMillis(long now, DataNode node) {
    return now - Math.min(node.downSince, node.link.view().lastValidReply());
  }

  private static void select(
      Context ctx, WatchedPrimary primary, Selecting selecting, Agenda agenda) {
    if (!selecting.forced() && !primary.isObjectivelyDown()) {
      // It is back just in time.
      abort(
          ctx,
          primary,
          "-failover-abort-not-elected",
          "too few still agree that the primary is down");
      return;
    }
    boolean mayRestore = !selecting.forced() && primary.candidacy.isFirstAttempt();
    if (mayRestore && followsNobody(ctx, primary, primary.node()) && livesAsReplica(ctx, primary)) {
      restore(ctx, primary, "the primary still has its data, and is told to be one again");
      return;
    }
    if (!Lossless.isReady(ctx, primary, selecting, agenda)) {
      return;
    }
    Circumstances circumstances = circumstances(ctx, primary);
    if (Patience.isWorthwhile(primary, selecting, circumstances, agenda)) {
      return;
    }
    Optional<Restraint> awaited = LastPrimary.awaitedByLeader(ctx, primary);
    if (!selecting.forced() && awaited.isPresent()) { // The first one came back just now.
      abort(ctx, primary, "-failover-abort-no-good-slave", awaited.get().reason());
      return;
    }
    List<DataNode> candidates = Lossless.candidates(primary, selecting);
    ReplicaSelection.Choice choice = ReplicaSelection.choose(candidates, circumstances);
    if (!selecting.forced()
        && choice.best().isPresent()
        && Patience.othersMayHaveMore(ctx, primary, choice.best().get(), selecting, agenda)) {
      return;
    }
    primary.observer.judged(choice.verdicts());
    boolean isBehind =
        choice
            .best()
            .filter(best -> Lossless.isBehind(primary, best, candidates, circumstances))
            .isPresent();
    if (isBehind && !selecting.forced()) {
      abort(
          ctx,
          primary,
          "-failover-abort-unsafe",
          "a replica that cannot be promoted has writes that the others lack");
      primary.candidacy.lackedReplica(ctx.now);
      return;
    }
    choice.best().ifPresent(best -> Lossless.warn(ctx, primary, selecting, best));
    promote(ctx, primary, selecting, choice.best());
  }

  private static void promote(
      Context ctx, WatchedPrimary primary, Selecting selecting, Optional<DataNode> best) {
    if (best.isEmpty()) {
      giveUp(ctx, primary);
      return;
    }
    DataNode chosen = best.get();
    chosen.beingPromoted = true;
    primary.observer.selected(chosen);
    ctx.announce(Notices.node(Level.WARNING, "+selected-slave", primary, chosen));
    ctx.announce(Notices.node(Level.NOTICE, "+failover-state-send-slaveof-noone", primary, chosen));
    primary.enter(new Ordering(selecting.epoch(), selecting.forced(), ctx.now, chosen));
  }

  /** Whether a leader could do anything at this moment. */
  static boolean isPossible(Context ctx, WatchedPrimary primary) {
    return (livesAsReplica(ctx, primary) && !belongsToOthers(ctx, primary))
        || (Lossless.isPossible(primary) && hasFitReplica(ctx, primary));
  }

  private static boolean hasFitReplica(Context ctx, WatchedPrimary primary) {
    return ReplicaSelection.select(List.copyOf(primary.replicas()), circumstances(ctx, primary))
        .isPresent();
  }

  private static boolean livesAsReplica(Context ctx, WatchedPrimary primary) {
    DataNode node = primary.node();
    return node.reportedRole == Role.REPLICA
        && !node.link.isSilent()
        && node.hasInfoSince(ctx.now, ctx.tuning.of(Period.INFO_PERIOD))
        && node.link.canSend(1);
  }

  /**
   * Whether it copies from a living server that is none of these: whoever had it watched named a
   * replica, and its primary is elsewhere.
   */
  private static boolean belongsToOthers(Context ctx, WatchedPrimary primary) {
    DataNode node = primary.node();
    return !ctx.release.isFirst()
        && node.replicationUp
        && node.follows.filter(at -> !primary.has(primary.known(at))).isPresent();
  }

  /**
   * Nobody can take the primary's place. One that lives, but was made a replica by somebody, gets
   * its role back from the leader: two nodes that follow each other serve nobody.
   */
  private static void giveUp(Context ctx, WatchedPrimary primary) {
    String why = "no replica is fit to be promoted";
    if (livesAsReplica(ctx, primary) && belongsToOthers(ctx, primary)) {
      Endpoint other = ctx.spoken(primary.node().follows.orElseThrow());
      abort(ctx, primary, "-failover-abort-no-good-slave", why + "; it is a replica of " + other);
      ctx.announce(
          Notices.primary(
              Level.WARNING, "+monitors-slave", primary, " of " + Notices.words(other)));
    } else if (livesAsReplica(ctx, primary)) {
      restore(ctx, primary, why + "; the primary is told to be one again");
    } else {
      abort(ctx, primary, "-failover-abort-no-good-slave", why);
    }
    primary.candidacy.lackedReplica(ctx.now);
  }

  private static void restore(Context ctx, WatchedPrimary primary, String why) {
    abort(ctx, primary, "-failover-abort-no-good-slave", why);
    ctx.announce(Notices.primary(Level.WARNING, "+restore-master", primary));
    sendPromotion(ctx, primary, primary.node(), false);
  }

  /**
   * Whether a node was made a replica of one that is gone, so that it still has what it had as a
   * primary. Redis Sentinel does that to a replica that it saw as a primary before its promotion.
   */
  private static boolean followsNobody(Context ctx, WatchedPrimary primary, DataNode node) {
    return !ctx.release.isFirst()
        && node.reportedRole == Role.REPLICA
        && !node.replicationUp
        && primary.nodes().stream()
            .anyMatch(n -> n.isDown() && node.follows.equals(Optional.of(n.address)));
  }

  private static void order(Context ctx, WatchedPrimary primary, Ordering ordering, Agenda agenda) {
    DataNode chosen = ordering.chosen();
    if (chosen.link.canSend(1)) {
      sendPromotion(ctx, primary, chosen, false);
      ctx.announce(Notices.node(Level.NOTICE, "+failover-state-wait-promotion", primary, chosen));
      primary.enter(
          new AwaitingPromotion(ordering.epoch(), ordering.forced(), ctx.now, chosen, false));
    } else if (isLost(ctx, primary, chosen, ordering.since(), agenda)) {
      abort(
          ctx,
          primary,
          "-failover-abort-slave-timeout",
          "the chosen replica could not be told: no connection to it");
    }
  }

  /** The order, and right behind it the question whether it was obeyed. */
  private static void sendPromotion(
      Context ctx, WatchedPrimary primary, DataNode chosen, boolean plain) {
    PrimarySettings settings = primary.settings;
    primary.observer.promotionSent(chosen);
    chosen.link.send(
        ctx,
        new Request.ChangeRole(Optional.empty(), settings.enforcedGuard(), plain),
        settings.renamedCommands());
    chosen.askInfoNow(ctx, settings);
  }

  /**
   * The node refused the order: once more, without the transaction that one command may spoil. One
   * that is reading its data would refuse that, too.
   */
  public static void refused(Context ctx, WatchedPrimary primary, DataNode node, String error) {
    boolean again = !error.startsWith(LOADING);
    if (primary.failover() instanceof AwaitingPromotion a && a.chosen() == node && !a.plain()) {
      primary.observer.promotionRefused(node, error);
      if (!again) {
        return;
      }
      sendPromotion(ctx, primary, node, true);
      primary.enter(new AwaitingPromotion(a.epoch(), a.forced(), a.since(), node, true));
      return;
    }
    node.pointedAt.filter(at -> again).ifPresent(at -> sendPointer(ctx, primary, node, at, true));
    node.pointedAt = Optional.empty();
  }

  private static void await(
      Context ctx, WatchedPrimary primary, AwaitingPromotion awaiting, Agenda agenda) {
    if (isLost(ctx, primary, awaiting.chosen(), awaiting.since(), agenda)) {
      if (primary.switchover.isPresent() && awaiting.chosen().link.canSend(1)) {
        point(ctx, primary, awaiting.chosen(), primary.node().address); // It may have obeyed.
      }
      abort(
          ctx,
          primary,
          "-failover-abort-slave-timeout",
          awaiting.chosen().isDown()
              ? "the chosen replica went down"
              : "the chosen replica did not become a primary in time");
    }
  }

  /** A chosen replica that went down, or took too long, will not be waited for. */
  private static boolean isLost(
      Context ctx, WatchedPrimary primary, DataNode chosen, long since, Agenda agenda) {
    long timeout = primary.settings.failoverTimeoutMillis();
    long most = primary.switchover.map(s -> Math.min(timeout, s.millis())).orElse(timeout);
    boolean tooLong = agenda.due(ctx.now, since + most + 1);
    return chosen.isDown() || tooLong;
  }

  static void abort(Context ctx, WatchedPrimary primary, String event, String why) {
    ctx.announce(Notices.primary(Level.WARNING, event, primary));
    if (primary.failover() instanceof Selecting || primary.failover() instanceof Ordering) {
      primary.activeFailover().ifPresent(stage -> Affirmation.nobodyElse(ctx, primary, stage));
    }
    primary.nodes().forEach(node -> node.beingPromoted = false);
    primary.enter(Failover.IDLE);
    primary.observer.aborted(why);
    primary.candidacy.failed(ctx, primary.settings.failoverTimeoutMillis());
    Switchover.failed(ctx, primary, why);
  }

  /** The chosen replica says that it is a primary. From here on the primary has moved. */
  public static void confirmed(Context ctx, WatchedPrimary primary, AwaitingPromotion awaiting) {
    DataNode promoted = awaiting.chosen();
    primary.configEpoch = awaiting.epoch();
    long version = primary.touchDurable();
    primary.enter(
        new Reconfiguring(awaiting.epoch(), awaiting.forced(), ctx.now, promoted, version, false));
    ctx.announce(Notices.node(Level.WARNING, "+promoted-slave", primary, promoted));
    Notices.reconfiguration(ctx, primary, true, primary.node().address, promoted.address)
        .ifPresent(script -> ctx.durability.whenSafe(version, List.of(script)));
    primary.observer.promoted(promoted);
    if (ctx.crashAfterPromotion) {
      ctx.emit(Effect.Exit.SIMULATED_CRASH);
      return;
    }
    ctx.announce(Notices.primary(Level.WARNING, "+failover-state-reconf-slaves", primary));
  }

  private static void reconfigure(
      Context ctx, WatchedPrimary primary, Reconfiguring stage, Agenda agenda) {
    if (!ctx.durability.isSafe(stage.moved())) {
      return; // Woken again when the save is done.
    }
    boolean timeIsUp =
        agenda.due(ctx.now, stage.since() + primary.settings.failoverTimeoutMillis() + 1);
    if (stage.promoted().isDown() && !timeIsUp) {
      return; // Nobody can follow it now. If it stays away, it must be failed over in its turn.
    }
    if (stage.promoted().reportedRole == Role.REPLICA) {
      undone(ctx, primary, stage);
      return;
    }
    if (!stage.fenced()) {
      if (isWorthTellingFirst(ctx, primary, stage, agenda)
          || !Affirmation.isConfirmed(ctx, primary)) {
        return;
      }
      primary.observer.saved();
      fenceFormer(ctx, primary, stage);
      return; // The stage is entered anew and looked at again.
    }
    expire(ctx, primary, agenda);
    if (timeIsUp) {
      primary.observer.timeIsUp();
      pointTheRest(ctx, primary, stage);
      ctx.announce(Notices.primary(Level.WARNING, "+failover-end-for-timeout", primary));
    } else {
      pointMore(ctx, primary, stage);
      if (!isComplete(primary, stage)) {
        return;
      }
    }
    ctx.announce(Notices.primary(Level.WARNING, "+failover-end", primary));
    finish(ctx, primary, stage);
  }

  /**
   * A former primary that takes no writes can wait until all supervisors know where the new one is.
   * Its connections are cut only once: a client that was sent back to it would stay with it.
   */
  private static boolean isWorthTellingFirst(
      Context ctx, WatchedPrimary primary, Reconfiguring stage, Agenda agenda) {
    return !ctx.release.isFirst()
        && primary.handover instanceof Handover.Promoting
        && !primary.opinions().stream().allMatch(o -> hasHeard(ctx, o, stage, agenda))
        && !agenda.due(ctx.now, stage.since() + NEWS_MILLIS);
  }

  private static boolean hasHeard(
      Context ctx, Opinion opinion, Reconfiguring stage, Agenda agenda) {
    return opinion.isDown()
        || (opinion.peer.isOurKind
            ? !stage.epoch().isAfter(opinion.configEpoch)
            : agenda.due(ctx.now, stage.since() + PLAIN_NEWS_MILLIS));
  }

  /**
   * Somebody who had not heard of the promotion made the new primary a replica again. Nobody is
   * pointed at it, least of all a former primary that may be the one it follows: two nodes would
   * follow each other. The address is told, and what is wrong with it is judged as it always is.
   * But one that was only cut off from its data's future gets its role back at once.
   */
  private static void undone(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    DataNode promoted = stage.promoted();
    boolean restorable = followsNobody(ctx, primary, promoted) && promoted.link.canSend(1);
    primary.observer.saved();
    ctx.announce(Notices.primary(Level.WARNING, "+failover-end-undone", primary));
    finish(ctx, primary, stage);
    if (restorable) {
      ctx.announce(Notices.primary(Level.WARNING, "+restore-master", primary));
      sendPromotion(ctx, primary, promoted, false);
    }
  }

  /**
   * The former primary is told first, if it can be told anything: each write that it still takes is
   * lost. One that hangs finds the order in its socket when it wakes.
   */
  private static void fenceFormer(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    DataNode former = primary.node();
    if (former.link.canSend(1)) {
      point(ctx, primary, former, stage.promoted().address);
      primary.observer.noteNode(What.FORMER_TOLD, former);
      Endpoint from = ctx.spoken(former.address);
      String subject = "slave " + from + " " + Notices.words(from);
      String at = " @ " + primary.name + " " + Notices.words(ctx.spoken(stage.promoted().address));
      ctx.announce(new Notice(Level.NOTICE, "+convert-to-slave", subject + at));
    }
    primary.enter(stage.withFormerFenced());
  }

  /** A replica that made no progress for long is counted as done, so that the others go on. */
  private static void expire(Context ctx, WatchedPrimary primary, Agenda agenda) {
    long timeout = ctx.tuning.of(Period.SLAVE_RECONF_TIMEOUT);
    for (DataNode replica : primary.replicas()) {
      if (replica.reconfiguration == Reconfiguration.SENT
          && agenda.due(ctx.now, replica.reconfiguringSince + timeout + 1)) {
        ctx.announce(Notices.node(Level.NOTICE, "-slave-reconf-sent-timeout", primary, replica));
        primary.observer.noteNode(What.REPLICA_TIMED_OUT, replica);
        replica.reconfigure(Reconfiguration.DONE, ctx.now);
      }
    }
  }

  private static void pointMore(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    boolean allAtOnce = primary.switchover.isPresent(); // They have everything: none copies it.
    long underWay =
        allAtOnce
            ? Long.MIN_VALUE
            : primary.replicas().stream().filter(r -> r.reconfiguration.isUnderWay()).count();
    for (DataNode replica : primary.replicas()) {
      boolean open = replica != stage.promoted() && replica.reconfiguration == Reconfiguration.NONE;
      if (underWay < primary.settings.parallelSyncs() && open && replica.link.canSend(1)) {
        point(ctx, primary, replica, stage.promoted().address);
        replica.reconfigure(Reconfiguration.SENT, ctx.now);
        ctx.announce(Notices.node(Level.NOTICE, "+slave-reconf-sent", primary, replica));
        primary.observer.noteNode(What.REPLICA_TOLD, replica);
        underWay++;
      }
    }
  }

  private static void pointTheRest(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    for (DataNode replica : primary.replicas()) {
      boolean untold =
          replica != stage.promoted()
              && (replica.reconfiguration == Reconfiguration.NONE
                  || replica.reconfiguration == Reconfiguration.IN_PROGRESS);
      if (untold && replica.link.canSend(1)) {
        point(ctx, primary, replica, stage.promoted().address);
        ctx.announce(Notices.node(Level.NOTICE, "+slave-reconf-sent-be", primary, replica));
        primary.observer.noteNode(What.REPLICA_TOLD, replica);
      }
    }
  }

  /** Makes a node follow another; what it does shows in its next report. */
  public static void point(Context ctx, WatchedPrimary primary, DataNode node, Endpoint at) {
    node.pointedAt = Optional.of(at);
    sendPointer(ctx, primary, node, at, false);
  }

  private static void sendPointer(
      Context ctx, WatchedPrimary primary, DataNode node, Endpoint at, boolean plain) {
    if (ctx.names.place(at).equals(ctx.names.place(node.address))) {
      return; // One node by two names: it would follow itself.
    }
    node.link.send(
        ctx,
        new Request.ChangeRole(Optional.of(ctx.spoken(at)), Guard.OFF, plain),
        primary.settings.renamedCommands());
    if (node.reportedRole == Role.PRIMARY && !ctx.release.isFirst()) {
      node.askInfoNow(ctx, primary.settings); // Its last offset is gone once it has copied.
    } else {
      node.wantInfo();
    }
  }

  private static boolean isComplete(WatchedPrimary primary, Reconfiguring stage) {
    return primary.replicas().stream()
        .filter(r -> r != stage.promoted() && !r.isDown())
        .allMatch(r -> r.reconfiguration == Reconfiguration.DONE);
  }

  private static void finish(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    Endpoint from = primary.node().address;
    Endpoint to = stage.promoted().address;
    ctx.announce(Notices.switched(primary, from, to));
    primary.observer.switched(to);
    Switchover.ended(ctx, primary);
    primary.moveTo(to);
    primary.node().hasLed = !ctx.release.isFirst(); // It said so when it was promoted.
  }

  /** A replica that is being pointed at the new primary reported. */
  public static void replicaReported(
      Context ctx, WatchedPrimary primary, Reconfiguring stage, DataNode replica) {
    if (replica.reconfiguration == Reconfiguration.SENT
        && replica.follows.equals(Optional.of(stage.promoted().address))) {
      replica.reconfigure(Reconfiguration.IN_PROGRESS, ctx.now);
      ctx.announce(Notices.node(Level.NOTICE, "+slave-reconf-inprog", primary, replica));
      primary.observer.noteNode(What.REPLICA_FOLLOWS, replica);
    }
    if (replica.reconfiguration == Reconfiguration.IN_PROGRESS && replica.replicationUp) {
      replica.reconfigure(Reconfiguration.DONE, ctx.now);
      ctx.announce(Notices.node(Level.NOTICE, "+slave-reconf-done", primary, replica));
      primary.observer.noteNode(What.REPLICA_LINKED, replica);
    }
  }
}
