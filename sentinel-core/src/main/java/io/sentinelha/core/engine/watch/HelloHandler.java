package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Hello;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.context.Context;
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
 * Takes in hellos: who else watches a primary, which epoch the group is in, and where the primary
 * is according to a newer configuration. Only a strictly higher configuration epoch moves a
 * primary.
 *
 * @see "Redis Sentinel's rules: sentinelProcessHelloMessage"
 */
public final class HelloHandler {

  private final Context ctx;
  private final Directory directory;

  public HelloHandler(Context ctx, Directory directory) {
    this.ctx = ctx;
    this.directory = directory;
  }

  public void hear(String payload) {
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
      take(primary.get(), hello);
    }
  }

  /** Whoever copies a configuration with the id in it has two supervisors that count as one. */
  private void namesakeOrEcho(Endpoint from) {
    if (!ctx.ownAddresses.isEmpty()
        && !ctx.ownAddresses.contains(from)
        && ctx.namesakes.add(from)) {
      String words =
          Notices.words(from)
              + " has this supervisor's id, and both count as one: if its configuration is a copy,"
              + " delete the line \"sentinel myid\" there and start it again; if both were started"
              + " with one file, end one of them";
      ctx.announce(new Notice(Level.WARNING, "+sentinel-same-id", words));
    }
  }

  private void take(WatchedPrimary primary, Hello hello) {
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
      Endpoint to = primary.known(hello.primary());
      if (primary.has(to) || ctx.isClear(to.host(), primary.name)) {
        follow(primary, peerState.peer, to, config);
      }
    }
    peerState.heard(config, ctx.now);
    if (newer || !known || primary.drain() != WriteDrain.NONE) {
      primary.touch();
    } else {
      primary.viewChanged();
    }
  }

  /** Finds the sender among those that watch the primary, or makes its acquaintance. */
  private PeerState meet(WatchedPrimary primary, Hello hello) {
    Optional<PeerState> known = primary.peerState(hello.runId());
    if (known.isPresent() && known.get().peer.address.equals(hello.from())) {
      return known.get();
    }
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
    // The newcomer hears of us now, not at the next turn.
    peerState.hello.want();
    return peerState;
  }

  /** Two supervisors cannot have one address: the one that was known there is gone. */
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
    tellClients(primary, old, to);
    primary.observer.movedBy(from, to, config);
    primary.moveTo(to, from);
    StaleMasterPause.lower(ctx, primary, primary.node());
  }

  private void tellClients(WatchedPrimary primary, Endpoint from, Endpoint to) {
    Notices.reconfiguration(ctx, primary, false, from, to).ifPresent(ctx::emit);
  }

  /**
   * The primary is where it was before this supervisor's own failover, but by a newer
   * configuration: others have failed over away from it and back again. The own failover belongs to
   * the past, and what it would make would carry the newer epoch.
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
      tellClients(primary, told, here);
    }
    primary.observer.movedBy(from, here, config);
    primary.stay();
  }
}
