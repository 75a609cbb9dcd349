package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.StateCodec;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.quorum.Epoch;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The registry of monitored masters and peers, indexed by name, address, id and link. */
public final class MasterRegistry {

  private final EngineContext ctx;
  private final BiFunction<EngineContext, MonitoredMaster, FailoverObserver> observers;
  private final NodeIndex nodes = new NodeIndex();
  private final Map<String, MonitoredMaster> masters = new LinkedHashMap<>();
  private final Map<Long, MonitoredMaster> byId = new HashMap<>();
  private final Map<String, PeerSupervisor> peers = new LinkedHashMap<>();
  private final Map<LinkId, PeerSupervisor> peerByLink = new HashMap<>();
  private final Map<Endpoint, MonitoredMaster> byAddress = new HashMap<>();
  private long indexVersion = -1;

  public MasterRegistry(
      EngineContext ctx, BiFunction<EngineContext, MonitoredMaster, FailoverObserver> observers) {
    this.ctx = ctx;
    this.observers = observers;
  }

  public NodeIndex nodes() {
    return nodes;
  }

  public Collection<MonitoredMaster> masters() {
    return masters.values();
  }

  public Optional<MonitoredMaster> master(String name) {
    return Optional.ofNullable(masters.get(name));
  }

  public Optional<MonitoredMaster> master(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  public MonitoredMaster masterOf(DataNode node) {
    return Objects.requireNonNull(byId.get(node.group.id));
  }

  /** The masters that share the link to a peer. */
  public List<MonitoredMaster> mastersOf(PeerSupervisor peer) {
    return peer.masterIds.stream().map(id -> Objects.requireNonNull(byId.get(id))).toList();
  }

  /** Finds a master by the address that peers use: during a failover, the former one. */
  public Optional<MonitoredMaster> masterAt(String host, long port) {
    if (indexVersion != ctx.addressVersion()) {
      indexVersion = ctx.addressVersion();
      byAddress.clear();
      masters.values().forEach(p -> byAddress.putIfAbsent(ctx.names.resolve(p.node().address), p));
    }
    if (port < 0 || port > 65535) {
      return Optional.empty();
    }
    Endpoint address = new Endpoint(IpLiteral.canonical(host).orElse(host), (int) port);
    return Optional.ofNullable(byAddress.get(ctx.names.resolve(address)));
  }

  /** Starts monitoring a master with its saved replicas and peers. */
  public MonitoredMaster add(DurableState.Primary from) {
    MonitoredMaster master = make(ctx.newMasterId(), from, ctx.newLink());
    masters.put(master.name, master);
    byId.put(master.id, master);
    from.replicas().forEach(master::addReplica);
    from.peers().forEach(peer -> addPeer(master, peer.runId(), peer.address()));
    ctx.addressesChanged();
    master.scheduleEvaluation();
    return master;
  }

  private MonitoredMaster make(long id, DurableState.Primary from, LinkId link) {
    return new MonitoredMaster(ctx, id, from, link, nodes, observers);
  }

  public void remove(MonitoredMaster master) {
    master.observer.close("an operator removed the master");
    masters.remove(master.name);
    byId.remove(master.id);
    List.copyOf(master.peerStates()).forEach(state -> removePeer(master, state));
    master.topology.dropAll();
    ctx.addressesChanged();
    ctx.timers.cancel(master);
    ctx.durability.change();
  }

  /** Registers a peer for a master, reusing the link if the peer is already known. */
  public PeerState addPeer(MonitoredMaster master, String runId, Endpoint address) {
    PeerSupervisor peer = peers.get(runId);
    if (peer == null || !peer.address.equals(address)) {
      peer = new PeerSupervisor(ctx, runId, address);
      peers.put(runId, peer);
      peerByLink.put(peer.link.id, peer);
    }
    PeerState peerState = new PeerState(peer, ctx.now);
    master.addPeerState(peerState);
    ctx.timers.set(peer, ctx.now);
    return peerState;
  }

  /** Removes a peer from one master, and closes its link if no other master uses it. */
  public void removePeer(MonitoredMaster master, PeerState peerState) {
    PeerSupervisor peer = peerState.peer;
    master.removePeerState(peerState);
    if (peer.references() == 0) {
      peers.remove(peer.runId, peer);
      peerByLink.remove(peer.link.id);
      peer.link.closeAll(ctx);
      ctx.timers.cancel(peer);
    }
  }

  public void removePeerEverywhere(PeerSupervisor peer) {
    mastersOf(peer).forEach(master -> removePeer(master, master.stateOf(peer).orElseThrow()));
  }

  /** Applies a peer's new address to the other masters, and returns how many were updated. */
  public int updatePeerAddress(MonitoredMaster master, PeerSupervisor moved) {
    int updated = 0;
    for (MonitoredMaster other : masters.values()) {
      Optional<PeerState> stale =
          other.peerState(moved.runId).filter(o -> o.peer != moved && other != master);
      if (stale.isPresent()) {
        removePeer(other, stale.get());
        addPeer(other, moved.runId, moved.address);
        updated++;
      }
    }
    return updated;
  }

  public Optional<PeerSupervisor> peerOf(LinkId link) {
    return Optional.ofNullable(peerByLink.get(link));
  }

  public Collection<PeerSupervisor> peers() {
    return peers.values();
  }

  /** The addresses of all nodes and peers. */
  public Stream<Endpoint> addresses() {
    return masters.values().stream()
        .flatMap(
            master ->
                Stream.concat(
                    master.nodes().stream().map(node -> node.address),
                    master.peerStates().stream().map(peerState -> peerState.peer.address)));
  }

  public int countDown() {
    return (int) masters.values().stream().filter(MonitoredMaster::isDown).count();
  }

  public void checkpoint(StateCodec archive) {
    nodes.checkpoint(archive);
    List<MonitoredMaster> monitored = List.copyOf(masters.values());
    int count = archive.integer(monitored.size());
    for (int i = 0; i < count; i++) {
      MonitoredMaster master = checkpoint(archive, at(monitored, i));
      masters.put(master.name, master);
      byId.put(master.id, master);
    }
    checkpointPeers(archive);
    for (MonitoredMaster master : masters.values()) {
      master.checkpointPeerStates(archive, this::requirePeer);
    }
  }

  /** Saves or loads a master without its peers; {@code given} is empty when loading. */
  private MonitoredMaster checkpoint(StateCodec archive, Optional<MonitoredMaster> given) {
    long id = archive.number(given.map(p -> p.id).orElse(0L));
    LinkId link = archive.value(LinkId.class, given.map(p -> p.node().link.id).orElse(LinkId.NONE));
    Endpoint address =
        archive.value(Endpoint.class, given.map(p -> p.node().address).orElse(Endpoint.NOWHERE));
    String name = archive.value(String.class, given.map(p -> p.name).orElse(""));
    MonitoredMaster master = given.orElseGet(() -> make(id, unknown(name, address), link));
    master.checkpoint(archive);
    return master;
  }

  private static DurableState.Primary unknown(String name, Endpoint address) {
    return new DurableState.Primary(
        name, address, Epoch.ZERO, Epoch.ZERO, PrimarySettings.defaults(1), List.of(), List.of());
  }

  private void checkpointPeers(StateCodec archive) {
    // Includes peers whose id now belongs to a peer at another address.
    List<PeerSupervisor> linked =
        peerByLink.values().stream()
            .sorted(Comparator.comparingLong(peer -> peer.link.id.value()))
            .toList();
    int count = archive.integer(linked.size());
    for (int i = 0; i < count; i++) {
      PeerSupervisor peer = PeerSupervisor.checkpoint(ctx, archive, at(linked, i));
      peerByLink.put(peer.link.id, peer);
    }
    List<LinkId> named =
        archive.list(LinkId.class, peers.values().stream().map(p -> p.link.id).toList());
    if (archive.isLoading()) {
      named.stream().map(this::requirePeer).forEach(peer -> peers.put(peer.runId, peer));
    }
  }

  /** Empty while loading, when the list has no elements yet. */
  private static <T> Optional<T> at(List<T> all, int i) {
    return i < all.size() ? Optional.of(all.get(i)) : Optional.empty();
  }

  private PeerSupervisor requirePeer(LinkId link) {
    return peerOf(link).orElseThrow();
  }
}
