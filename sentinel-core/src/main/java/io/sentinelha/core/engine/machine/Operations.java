package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Farewell;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.SettingOptions;
import io.sentinelha.core.engine.TextRule;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.failover.Election;
import io.sentinelha.core.engine.failover.Pauses;
import io.sentinelha.core.engine.failover.PlannedFailover;
import io.sentinelha.core.engine.failover.RemovalOrders;
import io.sentinelha.core.engine.failover.Removals;
import io.sentinelha.core.engine.failover.Situation;
import io.sentinelha.core.engine.failover.Switchover;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Directory;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.Peer;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;

/**
 * Executes operator commands such as SENTINEL MONITOR, SET and FAILOVER, and applies DNS and
 * membership changes. A command is acknowledged once its change is saved.
 */
final class Operations {

  private static final String NO_SUCH_PRIMARY = "ERR No such master with that name";

  private final Context ctx;
  private final Directory directory;

  Operations(Context ctx, Directory directory) {
    this.ctx = ctx;
    this.directory = directory;
  }

  void monitor(Event.Monitor order) {
    if (directory.primary(order.name()).isPresent()) {
      ctx.answer(order.requestId(), new Reply.Refused("ERR Duplicate master name."));
      return;
    }
    Optional<String> objection = TextRule.objectionToPrimary(order.name());
    if (objection.isPresent()) {
      String text = "ERR Invalid master name: " + objection.get();
      ctx.answer(order.requestId(), new Reply.Refused(text));
      return;
    }
    PrimarySettings settings =
        PrimarySettings.defaults(order.quorum())
            .withDownAfterMillis(ctx.tuning.of(Period.DEFAULT_DOWN_AFTER))
            .withFailoverTimeoutMillis(ctx.tuning.of(Period.DEFAULT_FAILOVER_TIMEOUT));
    WatchedPrimary added =
        directory.add(
            new DurableState.Primary(
                order.name(),
                order.address(),
                Epoch.ZERO,
                Epoch.ZERO,
                settings,
                List.of(),
                List.of()));
    announceMonitored(ctx, added);
    ctx.answerWhenSafe(order.requestId());
  }

  void start() {
    ctx.tilt.started(ctx.now);
    beginWatch();
    directory.primaries().forEach(primary -> announceMonitored(ctx, primary));
  }

  /** Restarts all down-after timers, so that startup time does not count against the nodes. */
  void beginWatch() {
    for (WatchedPrimary primary : directory.primaries()) {
      primary.nodes().forEach(node -> node.link.giveCredit(ctx.now));
      primary.peerStates().forEach(peerState -> peerState.peer.link.giveCredit(ctx.now));
    }
  }

  static void announceMonitored(Context ctx, WatchedPrimary primary) {
    String quorum = " quorum " + primary.settings.quorum();
    ctx.announce(Notices.primary(Level.WARNING, "+monitor", primary, quorum));
  }

  void remove(Event.Remove order) {
    Optional<WatchedPrimary> primary = find(order.requestId(), order.name());
    primary.ifPresent(
        p -> {
          ctx.announce(Notices.primary(Level.WARNING, "-monitor", p));
          PlannedFailover.cancel(ctx, p);
          Pauses.answer(ctx, p);
          RemovalOrders.answer(ctx, p, new Reply.Refused(NO_SUCH_PRIMARY));
          directory.remove(p);
          ctx.answerWhenSafe(order.requestId());
        });
  }

  void set(Event.Set order) {
    Optional<WatchedPrimary> found = find(order.requestId(), order.name());
    if (found.isEmpty()) {
      return;
    }
    WatchedPrimary primary = found.get();
    try {
      for (int i = 0; i < order.options().size(); ) {
        PrimarySettings before = primary.settings;
        SettingOptions.Applied applied = SettingOptions.apply(before, order.options(), i);
        primary.settings = applied.settings();
        primary.touchDurable();
        // Credentials and command names are fixed when a connection opens.
        if (applied.changesAuth()
            || !before.renamedCommands().equals(primary.settings.renamedCommands())) {
          primary.nodes().forEach(node -> node.link.closeAll(ctx));
        }
        ctx.announce(Notices.primary(Level.WARNING, "+set", primary, " " + applied.shown()));
        primary.observer.meanwhile(Account.What.SETTING_CHANGED, "", applied.shown());
        i += applied.consumed();
      }
      ctx.answerWhenSafe(order.requestId());
    } catch (SettingOptions.BadOption e) {
      ctx.answer(order.requestId(), new Reply.Refused(e.text()));
    }
    primary.touch();
  }

  void refresh(Event.Refresh wish) {
    directory
        .primary(wish.name())
        .ifPresent(
            primary -> {
              primary.nodes().stream()
                  .filter(node -> !node.hasInfoSince(ctx.now, wish.oldestMillis()))
                  .forEach(DataNode::wantInfo);
              primary.touch();
            });
  }

  void reset(Event.Reset order) {
    long count = 0;
    for (String name : order.names()) {
      Optional<WatchedPrimary> primary = directory.primary(name);
      if (primary.isPresent()) {
        List.copyOf(primary.get().peerStates()).forEach(directory::forget);
        primary.get().reset();
        primary.get().touch();
        ctx.announce(Notices.primary(Level.WARNING, "+reset-master", primary.get()));
        count++;
      }
    }
    if (count == 0) {
      ctx.answer(order.requestId(), new Reply.Count(0));
    } else {
      ctx.answerWhenSafe(order.requestId(), new Reply.Count(count));
    }
  }

  /** With {@code lossless}, the failover is aborted if it would lose a write. */
  void forceFailover(long requestId, String name, boolean lossless) {
    Optional<WatchedPrimary> found = findIdle(requestId, name);
    if (found.isEmpty()) {
      return;
    }
    WatchedPrimary primary = found.get();
    Optional<DataNode> best = Situation.bestReplica(ctx, primary);
    if (best.isEmpty()) {
      ctx.answer(requestId, new Reply.Refused("NOGOODSLAVE No suitable replica to promote"));
      return;
    }
    primary.touch();
    if (lossless) {
      PlannedFailover.begin(ctx, primary, requestId);
      return;
    }
    PlannedFailover.attempt(ctx, primary);
    ctx.answer(requestId, Reply.OK);
  }

  void switchover(Event.Switchover order) {
    findIdle(order.requestId(), order.name())
        .ifPresent(primary -> Switchover.begin(ctx, primary, order));
  }

  /** Starts a switchover that a master requested because it is shutting down. */
  void relieve(DataNode node, Farewell farewell) {
    WatchedPrimary primary = node.primary;
    boolean isMeant =
        farewell.supervisor().equals(ctx.myId)
            && farewell.primaryName().equals(primary.name)
            && node == primary.node();
    if (isMeant && ctx.mayLead() && !isBusy(primary)) {
      Switchover.relieve(ctx, primary);
    }
  }

  private static boolean isBusy(WatchedPrimary primary) {
    return !primary.isIdle() || primary.drain() != WriteDrain.NONE;
  }

  void pauseFailovers(Event.PauseFailovers order) {
    find(order.requestId(), order.name()).ifPresent(primary -> Pauses.take(ctx, primary, order));
  }

  void removeNode(Event.RemoveNode order) {
    find(order.requestId(), order.name())
        .ifPresent(primary -> RemovalOrders.take(ctx, primary, order));
  }

  void removalsTold(Event.RemovalsTold told) {
    find(told.requestId(), told.name()).ifPresent(primary -> Removals.merge(ctx, primary, told));
  }

  /** Finds a master that can be failed over now, or replies with an error. */
  private Optional<WatchedPrimary> findIdle(long requestId, String name) {
    Optional<WatchedPrimary> found = find(requestId, name);
    if (found.isPresent() && !ctx.mayLead()) {
      ctx.answer(
          requestId,
          new Reply.Refused(
              "NOQUORUM This supervisor cannot lead a failover: it is not a cluster member,"
                  + " or the member list is changing. See 'sentinel cluster status'"));
      return Optional.empty();
    }
    if (found.filter(Operations::isBusy).isPresent()) {
      ctx.answer(requestId, new Reply.Refused("INPROG Failover already in progress"));
      return Optional.empty();
    }
    return found;
  }

  void flushConfig(Event.FlushConfig order) {
    ctx.answerWhenSafe(order.requestId());
  }

  void changeIdentity(Event.ChangeIdentity order) {
    DurableState.Identity me = ctx.identity;
    Credentials auth = order.peerUser().map(me.peerAuth()::withUser).orElse(me.peerAuth());
    auth = order.peerPassword().map(auth::withPassword).orElse(auth);
    boolean newAuth = !auth.equals(me.peerAuth());
    ctx.identity =
        new DurableState.Identity(
            order.announceIp().orElse(me.announceIp()),
            order.announcePort().orElse(me.announcePort()),
            auth,
            order.resolvesNames().orElse(me.resolvesNames()),
            order.announcesNames().orElse(me.announcesNames()),
            me.zone());
    directory.primaries().forEach(WatchedPrimary::viewChanged);
    if (newAuth) {
      for (Peer peer : directory.peers()) {
        peer.link.closeAll(ctx);
        ctx.timers.set(peer, ctx.now);
      }
    }
    ctx.answerWhenSafe(order.requestId());
  }

  /** Stores a lookup result, and polls the masters whose INFO or hellos contained the name. */
  void lookedUp(Event.LookedUp news) {
    Optional<String> address = news.address();
    ctx.names.found(news.name(), address.isPresent());
    Endpoint former = ctx.names.place(new Endpoint(news.name(), 0));
    if (address.isPresent() && ctx.names.learn(news.name(), address.get())) {
      if (!HostName.isName(former.host()) && !ctx.identity.announcesNames()) {
        tellOfMove(news.name(), former.host(), address.get());
      }
      ctx.addressesChanged();
      ctx.durability.changeAtLeisure();
      directory.primaries().forEach(WatchedPrimary::viewChanged);
    }
    for (String name : ctx.names.answered(news.name())) {
      directory.primary(name).filter(p -> address.isPresent()).ifPresent(Operations::askAgain);
    }
  }

  /** Publishes +switch-master for masters whose host name resolves to a new address. */
  private void tellOfMove(String name, String from, String to) {
    for (WatchedPrimary primary : directory.primaries()) {
      Endpoint address = primary.address();
      if (address.equals(new Endpoint(name, address.port()))) {
        Endpoint before = new Endpoint(from, address.port());
        Endpoint now = new Endpoint(to, address.port());
        ctx.announce(Notices.switched(primary, before, now));
        Notices.reconfiguration(ctx, primary, false, before, now).ifPresent(ctx::emit);
      }
    }
  }

  private static void askAgain(WatchedPrimary primary) {
    primary.node().wantInfo();
    primary.touch();
  }

  /** Applies a new member list. Earlier members may have held elections up to its floor epoch. */
  void voters(Electorate electorate) {
    Optional<Electorate> before = ctx.electorate;
    boolean others = Electorate.versionOf(before) != electorate.version();
    ctx.electorate = Optional.of(electorate);
    if (electorate.floor().isAfter(ctx.currentEpoch)) {
      ctx.adopt(electorate.floor());
    }
    if (others) {
      if (electorate.version() > 0) {
        forgetFormer(before, electorate);
      }
      directory.primaries().forEach(primary -> Election.votersChanged(ctx, primary));
    }
  }

  /** Forgets peers that are no longer members, except redis-sentinels that were never counted. */
  private void forgetFormer(Optional<Electorate> before, Electorate now) {
    List<Peer> former =
        directory.peers().stream()
            .filter(peer -> !now.counts(peer.runId))
            .filter(p -> !p.isPlain || before.filter(b -> b.counts(p.runId)).isPresent())
            .toList();
    former.forEach(directory::forgetEverywhere);
  }

  void retune(Event.Retune order) {
    order.periods().forEach(ctx.tuning::set);
    directory.primaries().forEach(WatchedPrimary::touch);
    ctx.answer(order.requestId(), Reply.OK);
  }

  void simulateFailure(Event.SimulateFailure order) {
    ctx.crashAfterElection = order.afterElection();
    ctx.crashAfterPromotion = order.afterPromotion();
    ctx.answer(order.requestId(), Reply.OK);
  }

  private Optional<WatchedPrimary> find(long requestId, String name) {
    Optional<WatchedPrimary> primary = directory.primary(name);
    if (primary.isEmpty()) {
      ctx.answer(requestId, new Reply.Refused(NO_SUCH_PRIMARY));
    }
    return primary;
  }
}
