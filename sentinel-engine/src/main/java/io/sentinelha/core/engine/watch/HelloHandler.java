package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IgnoredHello;
import io.sentinelha.core.engine.IgnoredHello.Reason;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.failover.Takeover;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.ElectionTimer;
import io.sentinelha.core.engine.model.GroupMode;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.PeerSupervisor;
import io.sentinelha.core.engine.model.ProtocolListener;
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
public record HelloHandler(EngineContext ctx, MasterRegistry registry) {

  /** A limit is needed because any client that may publish can make up senders. */
  private static final int MAX_IGNORED = 16;

  private static final int MISSED_HELLOS = 3;

  /** How long the status shows an ignored hello. */
  private static final long SHOWN_MILLIS = 300_000;

  /** Processes a hello that a peer has sent directly. */
  public void receive(String payload) {
    receive(payload, Optional.empty(), /* mayBeLate= */ false);
  }

  /**
   * Processes a hello from the channel of one of this master's nodes. It counts for no other
   * master, or a client of one group could add voters to another. If a server is monitored under
   * two names, each has its own subscription.
   */
  public void receiveThrough(MonitoredMaster owner, DataNode node, String payload) {
    receive(payload, Optional.of(owner), /* mayBeLate= */ node != owner.node());
  }

  private void receive(String payload, Optional<MonitoredMaster> owner, boolean mayBeLate) {
    Optional<HelloMessage> parsed = HelloMessage.parse(payload);
    if (parsed.isEmpty()) {
      return;
    }
    HelloMessage hello = parsed.get();
    if (hello.runId().equals(ctx.myId)) {
      // A lagging replica can deliver what this supervisor sent from its address before a restart.
      if (!mayBeLate) {
        checkDuplicateId(hello.from());
      }
      return;
    }
    if (!ctx.identity.resolvesNames() && hello.hasNames()) {
      return;
    }
    Optional<MonitoredMaster> master =
        registry
            .master(hello.masterName())
            .filter(named -> owner.isEmpty() || owner.get() == named);
    boolean credible =
        ctx.currentEpoch.believes(hello.currentEpoch())
            && ctx.currentEpoch.believes(hello.configEpoch());
    if (master.isPresent() && credible) {
      process(master.get(), hello, owner.isEmpty());
    }
  }

  /** Warns if another supervisor uses this one's id, as after copying a configuration file. */
  private void checkDuplicateId(Endpoint from) {
    if (!ctx.ownAddresses.isEmpty()
        && !ctx.ownAddresses.contains(from)
        && ctx.duplicateIdPeers.add(from)) {
      String suffix =
          from.hostAndPort()
              + " has this supervisor's id, so both count as one voter. If its configuration"
              + " is a copy, delete the line \"sentinel myid\" there and restart it. If both"
              + " use the same file, stop one of them";
      ctx.announce(EventName.SENTINEL_SAME_ID.with(suffix));
    }
  }

  private void process(MonitoredMaster master, HelloMessage hello, boolean isDirect) {
    boolean isKnown = new HelloFilter(ctx, master).isKnown(hello);
    boolean isNewer = hello.configEpoch() > master.configEpoch.value();
    if ((isNewer || !isKnown)
        && !master.topology.has(master.topology.canonicalAddress(hello.master()))) {
      ctx.resolveIfNeeded(hello.master().host(), master.name); // Starts the lookup of a new name.
    }
    Optional<IgnoredHello> earlier = Optional.ofNullable(master.ignoredHellos.get(hello.runId()));
    long since = earlier.map(IgnoredHello::since).orElse(ctx.now);
    Optional<Reason> reasonToIgnore =
        new HelloFilter(ctx, master).reasonToIgnore(hello, since, isDirect);
    if (reasonToIgnore.isEmpty()) {
      master.ignoredHellos.remove(hello.runId());
    } else if (isKnown || earlier.isPresent() || master.ignoredHellos.size() < MAX_IGNORED) {
      boolean isLogged = earlier.filter(IgnoredHello::isLogged).isPresent();
      master.ignoredHellos.put(
          hello.runId(), new IgnoredHello(hello, reasonToIgnore.get(), since, ctx.now, isLogged));
      // The nodes may replicate from that server by now.
      master.nodes().stream()
          .filter(node -> earlier.isEmpty() || !node.hasInfoSince(Timings.WATCH_POLL))
          .forEach(DataNode::scheduleInfo);
      master.scheduleEvaluation();
    }
    // A supervisor of another group must not become a voter here, nor be sent hellos.
    if (isKnown || !reasonToIgnore.equals(Optional.of(Reason.UNRELATED))) {
      apply(master, hello, reasonToIgnore.isEmpty())
          .helloReceived(hello.master(), new Epoch(hello.configEpoch()), ctx.now);
    }
  }

  /** Checks the ignored hellos again, against newer INFO replies and hellos. */
  public void review(MonitoredMaster master) {
    if (master.ignoredHellos.isEmpty()) {
      return;
    }
    for (IgnoredHello ignored : List.copyOf(master.ignoredHellos.values())) {
      HelloMessage hello = ignored.hello();
      if (ctx.isDue(ignored.receivedAt() + SHOWN_MILLIS)) {
        master.ignoredHellos.remove(hello.runId());
      } else if (new HelloFilter(ctx, master)
          .reasonToIgnore(hello, ignored.since(), false)
          .isEmpty()) {
        master.ignoredHellos.remove(hello.runId());
        if (hello.configEpoch() > master.configEpoch.value()) {
          apply(master, hello, true);
        }
      } else if (!ignored.isLogged() && ctx.isDue(ignored.since() + Timings.WATCH_POLL)) {
        // The nodes have had time to reply to INFO.
        master.ignoredHellos.put(hello.runId(), ignored.logged());
        String details =
            " from %s names %s reason=\"%s\""
                .formatted(
                    hello.from().hostAndPort(),
                    hello.master().hostAndPort(),
                    ignored.reason().text());
        master.events.publish(EventName.HELLO_IGNORED, details);
      }
    }
  }

  private PeerState apply(MonitoredMaster master, HelloMessage hello, boolean mayMove) {
    boolean known =
        master.peerState(hello.runId()).filter(o -> staysAtAddress(o, hello.from())).isPresent();
    if (mayMove) {
      master
          .protocol()
          .helloReceived(
              hello.runId(),
              master.topology.canonicalAddress(hello.master()),
              new Epoch(hello.configEpoch()));
    }
    PeerState peerState = findOrAddPeer(master, hello);
    Epoch current = new Epoch(hello.currentEpoch());
    Epoch config = new Epoch(hello.configEpoch());
    boolean newer = current.isAfter(ctx.currentEpoch) || config.isAfter(master.configEpoch);
    if (current.isAfter(ctx.currentEpoch)) {
      Effect event = master.adopt(current);
      ctx.durability.whenSaved(ctx.durability.change(), List.of(event));
    }
    if (mayMove && config.isAfter(master.configEpoch) && hello.master().isReachable()) {
      adoptConfiguration(
          master, peerState.peer, master.topology.canonicalAddress(hello.master()), config);
    }
    if (newer
        || !known
        || master.hasDrained()
        || master.protocolListeners().stream().anyMatch(ProtocolListener::awaitsHellos)) {
      master.scheduleEvaluation();
    } else {
      master.viewChanged();
    }
    return peerState;
  }

  /** Finds the sender among the master's peers, or adds it. */
  private PeerState findOrAddPeer(MonitoredMaster master, HelloMessage hello) {
    Optional<PeerState> known = master.peerState(hello.runId());
    if (known.isPresent() && staysAtAddress(known.get(), hello.from())) {
      if (known.get().peer.address.equals(hello.from())) {
        known.get().addressAnnouncedAt = ctx.now;
      }
      return known.get();
    }
    new RemovalTracker(ctx, master).helloReceived(hello.runId());
    boolean moved = known.isPresent();
    if (moved) {
      registry.removePeer(master, known.get());
      String suffix =
          " ip " + hello.from().host() + " port " + hello.from().port() + " for " + hello.runId();
      master.events.publish(EventName.SENTINEL_ADDRESS_SWITCH, suffix);
    } else {
      takeAddressFromOthers(master, hello.from());
    }
    PeerState peerState = registry.addPeer(master, hello.runId(), hello.from());
    if (moved) {
      int others = registry.updatePeerAddress(master, peerState.peer);
      if (others > 0) {
        String suffix = " " + others + " additional matching instances";
        master.events.publish(EventName.SENTINEL_ADDRESS_UPDATE, suffix);
      }
    } else {
      master.events.publish(EventName.SENTINEL, peerState.peer);
    }
    // Send the new peer a hello at once.
    peerState.hello.sendNow();
    return peerState;
  }

  /**
   * A hello has the local address of its connection, so a dual-stack peer can announce two in turn.
   * It has moved only if the known one fails, or is no longer announced.
   */
  private boolean staysAtAddress(PeerState known, Endpoint announced) {
    Endpoint at = known.peer.address;
    if (at.equals(announced)) {
      return true;
    }
    long silence = ctx.now - known.addressAnnouncedAt;
    return at.port() == announced.port()
        && at.host().contains(":") != announced.host().contains(":")
        && !HostName.isName(at.host())
        && !HostName.isName(announced.host())
        && !known.isDown()
        && !known.peer.link.isRefused()
        && silence <= MISSED_HELLOS * ctx.tuning.of(TunablePeriod.PUBLISH_PERIOD);
  }

  /** Forgets a peer whose address now belongs to another supervisor. */
  private void takeAddressFromOthers(MonitoredMaster master, Endpoint address) {
    Optional<PeerState> other =
        master.peerStates().stream()
            .filter(o -> ctx.names.placeOf(o.peer.address).equals(ctx.names.placeOf(address)))
            .findFirst();
    if (other.isPresent()) {
      PeerSupervisor gone = other.get().peer;
      master.events.publish(EventName.SENTINEL_INVALID_ADDR, gone);
      registry.removePeerEverywhere(gone);
    }
  }

  private void adoptConfiguration(
      MonitoredMaster master, PeerSupervisor from, Endpoint to, Epoch config) {
    new Takeover(ctx, master).byPeer(to, !config.isAfter(master.votes.epoch()));
    master.configEpoch = config;
    master.protocolListeners().forEach(ProtocolListener::configurationAdopted);
    master.scheduleSave();
    Endpoint old = master.node().address;
    if (to.equals(old)) {
      stay(master, from, config);
      return;
    }
    master.events.publish(EventName.CONFIG_UPDATE_FROM, from);
    master.events.switched(old, to);
    master.events.reconfiguration(false, old, to).ifPresent(ctx::emit);
    master.observer.movedBy(from, to, config);
    master.moveTo(to, from);
    // Votes go by address, so another name for that server may hold the vote for this leader.
    registry.mastersAt(old.host(), old.port()).stream()
        .map(other -> other.electionTimer)
        .filter(timer -> timer.votedFor().equals(Optional.of(from.runId)))
        .forEach(ElectionTimer::reset);
  }

  /**
   * Handles a newer configuration that names the current master. If this supervisor is failing it
   * over, peers have failed over and back meanwhile; its own failover is obsolete and must end, or
   * its result would carry the newer epoch.
   */
  private void stay(MonitoredMaster master, PeerSupervisor from, Epoch config) {
    boolean outdated =
        master.activeFailover().filter(own -> config.isAfter(own.epoch())).isPresent();
    if (!outdated) {
      boolean endsAttempt =
          (master.protocol().attemptsStopWrites()
                  || new GroupMode(master).mayBeStandby()
                  || master.mode.wasGiven())
              && !master.votes.epoch().isAfter(config);
      if (master.isIdle() && endsAttempt) {
        master.observer.kept();
        master.electionTimer.reset();
        master.nodes().forEach(DataNode::scheduleInfo);
        master.protocol().peerKeptMaster();
      }
      return;
    }
    Endpoint announced = master.address();
    Endpoint here = master.node().address;
    if (!announced.equals(here)) {
      master.events.publish(EventName.CONFIG_UPDATE_FROM, from);
      master.events.switched(announced, here);
      master.events.reconfiguration(false, announced, here).ifPresent(ctx::emit);
    }
    master.observer.movedBy(from, here, config);
    master.stay();
  }
}
