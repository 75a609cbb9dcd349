package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Hello;
import io.sentinelha.core.engine.IgnoredHello;
import io.sentinelha.core.engine.IgnoredHello.Reason;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.failover.Removals;
import io.sentinelha.core.engine.failover.ServerViews;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Directory;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.Peer;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;

/**
 * Processes hellos, which reveal peers, newer epochs and newer master addresses. Only a strictly
 * higher configuration epoch changes the master, and only if {@link HelloFilter} finds that the
 * hello is about this group.
 *
 * @see "Redis Sentinel's rules: sentinelProcessHelloMessage"
 */
public final class HelloHandler {

  /** A limit is needed because any client that may publish can make up senders. */
  private static final int MOST_IGNORED = 16;

  /** How long the nodes have to reply to INFO before a hello is logged as ignored. */
  private static final long INFO_MILLIS = 1_000;

  /** How long the status shows an ignored hello. */
  private static final long SHOWN_MILLIS = 300_000;

  private final Context ctx;
  private final Directory directory;

  public HelloHandler(Context ctx, Directory directory) {
    this.ctx = ctx;
    this.directory = directory;
  }

  /** Processes a hello, sent directly by a peer or received through a node's channel. */
  public void hear(String payload, boolean isDirect) {
    Optional<Hello> parsed = Hello.parse(payload);
    if (parsed.isEmpty()) {
      return;
    }
    Hello hello = parsed.get();
    if (hello.runId().equals(ctx.myId)) {
      namesakeOrEcho(hello.from());
      return;
    }
    if (!ctx.identity.resolvesNames() && hello.hasNames()) {
      return;
    }
    Optional<WatchedPrimary> primary = directory.primary(hello.primaryName());
    boolean credible =
        ctx.currentEpoch.believes(hello.currentEpoch())
            && ctx.currentEpoch.believes(hello.configEpoch());
    if (primary.isPresent() && credible) {
      take(primary.get(), hello, isDirect);
    }
  }

  /** Warns if another supervisor uses this one's id, as after copying a configuration file. */
  private void namesakeOrEcho(Endpoint from) {
    if (!ctx.ownAddresses.isEmpty()
        && !ctx.ownAddresses.contains(from)
        && ctx.namesakes.add(from)) {
      String words =
          Notices.words(from)
              + " has this supervisor's id, so both count as one voter. If its configuration"
              + " is a copy, delete the line \"sentinel myid\" there and restart it. If both"
              + " use the same file, stop one of them";
      ctx.announce(new Notice(Level.WARNING, "+sentinel-same-id", words));
    }
  }

  private void take(WatchedPrimary primary, Hello hello, boolean isDirect) {
    boolean isKnown = HelloFilter.isKnown(ctx, primary, hello);
    boolean isNewer = hello.configEpoch() > primary.configEpoch.value();
    if ((isNewer || !isKnown) && !primary.has(primary.known(hello.primary()))) {
      ctx.isClear(hello.primary().host(), primary.name); // Starts the lookup of a new name.
    }
    Optional<IgnoredHello> earlier = Optional.ofNullable(primary.ignoredHellos.get(hello.runId()));
    long since = earlier.map(IgnoredHello::since).orElse(ctx.now);
    Optional<Reason> objection = HelloFilter.objection(ctx, primary, hello, since, isDirect);
    if (objection.isEmpty()) {
      primary.ignoredHellos.remove(hello.runId());
    } else if (isKnown || earlier.isPresent() || primary.ignoredHellos.size() < MOST_IGNORED) {
      boolean isLogged = earlier.filter(IgnoredHello::isLogged).isPresent();
      primary.ignoredHellos.put(
          hello.runId(), new IgnoredHello(hello, objection.get(), since, ctx.now, isLogged));
      // The nodes may replicate from that server by now.
      primary.nodes().stream()
          .filter(node -> earlier.isEmpty() || !node.hasInfoSince(ctx.now, INFO_MILLIS))
          .forEach(DataNode::wantInfo);
      primary.touch();
    }
    // A supervisor of another group must not become a voter here, nor be sent hellos.
    if (isKnown || !objection.equals(Optional.of(Reason.UNRELATED))) {
      apply(primary, hello, objection.isEmpty()).heard(new Epoch(hello.configEpoch()), ctx.now);
    }
  }

  /** Checks the ignored hellos again, against newer INFO replies and hellos. */
  public void review(WatchedPrimary primary, NextDeadline deadline) {
    if (primary.ignoredHellos.isEmpty()) {
      return;
    }
    for (IgnoredHello ignored : List.copyOf(primary.ignoredHellos.values())) {
      Hello hello = ignored.hello();
      if (deadline.due(ctx.now, ignored.heardAt() + SHOWN_MILLIS)) {
        primary.ignoredHellos.remove(hello.runId());
      } else if (HelloFilter.objection(ctx, primary, hello, ignored.since(), false).isEmpty()) {
        primary.ignoredHellos.remove(hello.runId());
        if (hello.configEpoch() > primary.configEpoch.value()) {
          apply(primary, hello, true);
        }
      } else if (!ignored.isLogged() && deadline.due(ctx.now, ignored.since() + INFO_MILLIS)) {
        primary.ignoredHellos.put(hello.runId(), ignored.logged());
        String details =
            " from %s names %s reason=\"%s\""
                .formatted(
                    Notices.words(hello.from()),
                    Notices.words(hello.primary()),
                    ignored.reason().text());
        ctx.announce(Notices.primary(Level.WARNING, "-hello-ignored", primary, details));
      }
    }
  }

  private PeerState apply(WatchedPrimary primary, Hello hello, boolean mayMove) {
    boolean known =
        primary
            .peerState(hello.runId())
            .filter(o -> o.peer.address.equals(hello.from()))
            .isPresent();
    PeerState peerState = meet(primary, hello);
    Epoch current = new Epoch(hello.currentEpoch());
    Epoch config = new Epoch(hello.configEpoch());
    boolean newer = current.isAfter(ctx.currentEpoch) || config.isAfter(primary.configEpoch);
    if (current.isAfter(ctx.currentEpoch)) {
      Effect words = primary.adopt(current);
      ctx.durability.whenSafe(ctx.durability.change(), List.of(words));
    }
    if (config.isAfter(primary.configEpoch) && hello.primary().isReachable()) {
      if (mayMove) {
        follow(primary, peerState.peer, primary.known(hello.primary()), config);
      }
    }
    if (newer || !known || primary.drain() != WriteDrain.NONE) {
      primary.touch();
    } else {
      primary.viewChanged();
    }
    return peerState;
  }

  /** Finds the sender among the master's peers, or adds it. */
  private PeerState meet(WatchedPrimary primary, Hello hello) {
    Optional<PeerState> known = primary.peerState(hello.runId());
    if (known.isPresent() && known.get().peer.address.equals(hello.from())) {
      return known.get();
    }
    Removals.heardFrom(primary, hello.runId());
    boolean moved = known.isPresent();
    if (moved) {
      directory.forget(known.get());
      String words =
          " ip " + hello.from().host() + " port " + hello.from().port() + " for " + hello.runId();
      ctx.announce(Notices.primary(Level.NOTICE, "+sentinel-address-switch", primary, words));
    } else {
      takeAddressFromOthers(primary, hello.from());
    }
    PeerState peerState = directory.introduce(primary, hello.runId(), hello.from());
    if (moved) {
      int others = directory.moveElsewhere(primary, peerState.peer);
      if (others > 0) {
        String words = " " + others + " additional matching instances";
        ctx.announce(Notices.primary(Level.NOTICE, "+sentinel-address-update", primary, words));
      }
    } else {
      ctx.announce(Notices.peer(Level.NOTICE, "+sentinel", primary, peerState.peer));
    }
    // Send the new peer a hello at once.
    peerState.hello.want();
    return peerState;
  }

  /** Forgets a peer whose address now belongs to another supervisor. */
  private void takeAddressFromOthers(WatchedPrimary primary, Endpoint address) {
    Optional<PeerState> other =
        primary.peerStates().stream()
            .filter(o -> ctx.names.place(o.peer.address).equals(ctx.names.place(address)))
            .findFirst();
    if (other.isPresent()) {
      Peer gone = other.get().peer;
      ctx.announce(Notices.peer(Level.NOTICE, "+sentinel-invalid-addr", primary, gone));
      directory.forgetEverywhere(gone);
    }
  }

  private void follow(WatchedPrimary primary, Peer from, Endpoint to, Epoch config) {
    primary.configEpoch = config;
    primary.touchDurable();
    Endpoint old = primary.node().address;
    if (to.equals(old)) {
      stay(primary, from, config);
      return;
    }
    ctx.announce(Notices.peer(Level.WARNING, "+config-update-from", primary, from));
    ctx.announce(Notices.switched(primary, old, to));
    Notices.reconfiguration(ctx, primary, false, old, to).ifPresent(ctx::emit);
    primary.observer.movedBy(from, to, config);
    primary.moveTo(to, from);
    StaleMasterPause.lower(ctx, primary, primary.node());
  }

  /**
   * Handles a newer configuration that names the current master. If this supervisor is failing it
   * over, peers have failed over and back meanwhile; its own failover is obsolete and must end, or
   * its result would carry the newer epoch.
   */
  private void stay(WatchedPrimary primary, Peer from, Epoch config) {
    boolean outdated =
        primary.activeFailover().filter(own -> config.isAfter(own.epoch())).isPresent();
    if (!outdated) {
      boolean endsViewChange =
          ServerViews.mode(primary) != ServerViews.Mode.NONE
              && !primary.votes.epoch().isAfter(config);
      if (primary.isIdle() && endsViewChange) {
        primary.observer.kept();
        primary.candidacy.crisisOver();
        primary.nodes().forEach(DataNode::wantInfo);
      }
      return;
    }
    Endpoint told = primary.address();
    Endpoint here = primary.node().address;
    if (!told.equals(here)) {
      ctx.announce(Notices.peer(Level.WARNING, "+config-update-from", primary, from));
      ctx.announce(Notices.switched(primary, told, here));
      Notices.reconfiguration(ctx, primary, false, told, here).ifPresent(ctx::emit);
    }
    primary.observer.movedBy(from, here, config);
    primary.stay();
  }
}
