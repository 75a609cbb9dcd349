package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.quorum.Epoch;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The registry of monitored masters and peers, indexed by name, address, id and link. */
public final class Directory {

  private final Context ctx;
  private final FailoverObserver.Factory observers;
  private final Nodes nodes = new Nodes();
  private final Map<String, WatchedPrimary> primaries = new LinkedHashMap<>();
  private final Map<String, Peer> peers = new LinkedHashMap<>();
  private final Map<LinkId, Peer> peerByLink = new HashMap<>();
  private final Map<Endpoint, WatchedPrimary> byAddress = new HashMap<>();
  private long indexVersion = -1;

  public Directory(Context ctx, FailoverObserver.Factory observers) {
    this.ctx = ctx;
    this.observers = observers;
  }

  public Nodes nodes() {
    return nodes;
  }

  public Collection<WatchedPrimary> primaries() {
    return primaries.values();
  }

  public Optional<WatchedPrimary> primary(String name) {
    return Optional.ofNullable(primaries.get(name));
  }

  /** Finds a master by the address that peers use: during a failover, the former one. */
  public Optional<WatchedPrimary> primaryAt(String host, long port) {
    if (indexVersion != ctx.addressVersion()) {
      indexVersion = ctx.addressVersion();
      byAddress.clear();
      primaries.values().forEach(p -> byAddress.putIfAbsent(ctx.names.place(p.node().address), p));
    }
    if (port < 0 || port > 65535) {
      return Optional.empty();
    }
    Endpoint address = new Endpoint(IpLiteral.canonical(host).orElse(host), (int) port);
    return Optional.ofNullable(byAddress.get(ctx.names.place(address)));
  }

  /** Starts monitoring a master with its saved replicas and peers. */
  public WatchedPrimary add(DurableState.Primary from) {
    WatchedPrimary primary = make(ctx.newPrimaryId(), from, ctx.newLink());
    primaries.put(primary.name, primary);
    from.replicas().forEach(primary::addReplica);
    from.peers().forEach(peer -> introduce(primary, peer.runId(), peer.address()));
    ctx.addressesChanged();
    primary.touch();
    return primary;
  }

  private WatchedPrimary make(long id, DurableState.Primary from, LinkId link) {
    return new WatchedPrimary(ctx, id, from, link, nodes, observers);
  }

  public void remove(WatchedPrimary primary) {
    primary.observer.close("an operator removed the master");
    primaries.remove(primary.name);
    List.copyOf(primary.peerStates()).forEach(this::forget);
    primary.dropNodes();
    ctx.addressesChanged();
    ctx.timers.cancel(primary);
    ctx.durability.change();
  }

  /** Registers a peer for a master, reusing the link if the peer is already known. */
  public PeerState introduce(WatchedPrimary primary, String runId, Endpoint address) {
    Peer peer = peers.get(runId);
    if (peer == null || !peer.address.equals(address)) {
      peer = new Peer(ctx, runId, address);
      peers.put(runId, peer);
      peerByLink.put(peer.link.id, peer);
    }
    PeerState peerState = PeerState.met(ctx, primary, peer);
    primary.addPeerState(peerState);
    ctx.timers.set(peer, ctx.now);
    return peerState;
  }

  /** Removes a peer from one master, and closes its link if no other master uses it. */
  public void forget(PeerState peerState) {
    Peer peer = peerState.peer;
    peerState.primary().removePeerState(peerState);
    if (peer.isKnownToNobody()) {
      peers.remove(peer.runId, peer);
      peerByLink.remove(peer.link.id);
      peer.link.closeAll(ctx);
      ctx.timers.cancel(peer);
    }
  }

  public void forgetEverywhere(Peer peer) {
    List.copyOf(peer.peerStates()).forEach(this::forget);
  }

  /** Applies a peer's new address to the other masters, and returns how many were updated. */
  public int moveElsewhere(WatchedPrimary primary, Peer moved) {
    int updated = 0;
    for (WatchedPrimary other : primaries.values()) {
      Optional<PeerState> stale =
          other.peerState(moved.runId).filter(o -> o.peer != moved && other != primary);
      if (stale.isPresent()) {
        forget(stale.get());
        introduce(other, moved.runId, moved.address);
        updated++;
      }
    }
    return updated;
  }

  public Optional<Peer> peerBehind(LinkId link) {
    return Optional.ofNullable(peerByLink.get(link));
  }

  public Collection<Peer> peers() {
    return peers.values();
  }

  /** The addresses of all nodes and peers. */
  public Stream<Endpoint> addresses() {
    return primaries.values().stream()
        .flatMap(
            primary ->
                Stream.concat(
                    primary.nodes().stream().map(node -> node.address),
                    primary.peerStates().stream().map(peerState -> peerState.peer.address)));
  }

  public int countDown() {
    return (int) primaries.values().stream().filter(WatchedPrimary::isDown).count();
  }

  public void pass(Archive archive) {
    nodes.pass(archive);
    List<WatchedPrimary> watched = List.copyOf(primaries.values());
    int count = archive.small(watched.size());
    for (int i = 0; i < count; i++) {
      WatchedPrimary primary = pass(archive, at(watched, i));
      primaries.put(primary.name, primary);
    }
    passPeers(archive);
    for (WatchedPrimary primary : primaries.values()) {
      primary.passPeerStates(archive, this::requirePeer);
    }
  }

  /** Saves or loads a master without its peers; {@code given} is empty when loading. */
  private WatchedPrimary pass(Archive archive, Optional<WatchedPrimary> given) {
    long id = archive.number(given.map(p -> p.id).orElse(0L));
    LinkId link = archive.value(LinkId.class, given.map(p -> p.node().link.id).orElse(LinkId.NONE));
    Endpoint address =
        archive.value(Endpoint.class, given.map(p -> p.node().address).orElse(Endpoint.NOWHERE));
    String name = archive.value(String.class, given.map(p -> p.name).orElse(""));
    WatchedPrimary primary = given.orElseGet(() -> make(id, unknown(name, address), link));
    primary.pass(archive);
    return primary;
  }

  private static DurableState.Primary unknown(String name, Endpoint address) {
    return new DurableState.Primary(
        name, address, Epoch.ZERO, Epoch.ZERO, PrimarySettings.defaults(1), List.of(), List.of());
  }

  private void passPeers(Archive archive) {
    // Includes peers whose id now belongs to a peer at another address.
    List<Peer> linked =
        peerByLink.values().stream()
            .sorted(Comparator.comparingLong(peer -> peer.link.id.value()))
            .toList();
    int count = archive.small(linked.size());
    for (int i = 0; i < count; i++) {
      Peer peer = Peer.pass(ctx, archive, at(linked, i));
      peerByLink.put(peer.link.id, peer);
      passPeerStates(archive, peer);
    }
    List<LinkId> named =
        archive.list(LinkId.class, peers.values().stream().map(p -> p.link.id).toList());
    if (archive.isLoading()) {
      named.stream().map(this::requirePeer).forEach(peer -> peers.put(peer.runId, peer));
    }
  }

  private void passPeerStates(Archive archive, Peer peer) {
    List<PeerState> known = List.copyOf(peer.peerStates());
    int count = archive.small(known.size());
    for (int i = 0; i < count; i++) {
      long id = archive.number(at(known, i).map(o -> o.primary().id).orElse(0L));
      PeerState peerState = at(known, i).orElseGet(() -> new PeerState(requirePrimary(id), peer));
      peerState.pass(archive);
      peer.add(peerState);
    }
  }

  /** Empty while loading, when the list has no elements yet. */
  private static <T> Optional<T> at(List<T> all, int i) {
    return i < all.size() ? Optional.of(all.get(i)) : Optional.empty();
  }

  private WatchedPrimary requirePrimary(long id) {
    return primaries.values().stream().filter(p -> p.id == id).findFirst().orElseThrow();
  }

  private Peer requirePeer(LinkId link) {
    return peerBehind(link).orElseThrow();
  }
}
