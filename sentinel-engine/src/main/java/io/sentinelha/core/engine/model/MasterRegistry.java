package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.context.EngineContext;
import java.util.ArrayList;
import java.util.Collection;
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
  private final MonitoredMaster.ProtocolProvider protocols;

  private final NodeIndex nodes = new NodeIndex();
  private final Map<String, MonitoredMaster> masters = new LinkedHashMap<>();
  private final Map<Long, MonitoredMaster> byId = new HashMap<>();
  private final Map<String, PeerSupervisor> peers = new LinkedHashMap<>();
  private final Map<LinkId, PeerSupervisor> peerByLink = new HashMap<>();
  private final Map<Endpoint, List<MonitoredMaster>> byAddress = new HashMap<>();
  private long indexVersion = -1;

  public MasterRegistry(EngineContext ctx, MonitoredMaster.ProtocolProvider protocols) {
    this.ctx = ctx;
    this.protocols = protocols;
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

  /** Finds a server's names by the address that peers use: during a failover, the former one. */
  public List<MonitoredMaster> mastersAt(String host, long port) {
    if (indexVersion != ctx.addressVersion()) {
      indexVersion = ctx.addressVersion();
      byAddress.clear();
      for (MonitoredMaster master : masters.values()) {
        Stream.concat(Stream.of(master.node().address), master.node().aliases.stream())
            .map(ctx.names::placeOf)
            .distinct()
            .forEach(at -> byAddress.computeIfAbsent(at, any -> new ArrayList<>()).add(master));
      }
    }
    if (port < 0 || port > 65535) {
      return List.of();
    }
    Endpoint address = new Endpoint(IpLiteral.canonical(host).orElse(host), (int) port);
    List<MonitoredMaster> found = byAddress.getOrDefault(ctx.names.placeOf(address), List.of());
    if (found.size() < 2) {
      return found;
    }
    // A deleted group's last address may be that of a living master now.
    List<MonitoredMaster> named =
        found.stream().filter(m -> m.node().address.equals(address)).toList();
    boolean isReused =
        found.stream()
            .map(MonitoredMaster::node)
            .anyMatch(node -> node.occupant.isForeign() || ctx.names.isSuperseded(node.address));
    return isReused && !named.isEmpty() ? named : found;
  }

  /** Starts monitoring a master with its saved replicas and peers. */
  public MonitoredMaster add(
      DurableState.Primary from,
      BiFunction<EngineContext, MonitoredMaster, FailoverObserver> observers) {
    MonitoredMaster master = new MonitoredMaster(ctx, from, nodes, protocols, observers);
    masters.put(master.name, master);
    byId.put(master.id, master);
    from.replicas().forEach(master::addReplica);
    new GroupCopies(master).restore(from.copies());
    from.peers().forEach(peer -> addPeer(master, peer.runId(), peer.address()));
    ctx.addressesChanged();
    master.scheduleEvaluation();
    return master;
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
      peer.link.closeAll();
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
        .flatMap(master ->
            Stream.concat(
                master.nodes().stream().map(node -> node.address),
                master.peerStates().stream().map(peerState -> peerState.peer.address)));
  }

  public int countDown() {
    return (int) masters.values().stream().filter(MonitoredMaster::isDown).count();
  }
}
