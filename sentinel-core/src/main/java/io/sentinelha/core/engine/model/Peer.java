package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Effect.Audience;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Timers.Schedulable;
import io.sentinelha.core.engine.context.Times;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Another supervisor. One link serves all masters that both monitor; the state for each master is
 * in a {@link PeerState}.
 */
public final class Peer extends Schedulable {

  public final String runId;
  public final Endpoint address;
  public final Link link;
  private final Context ctx;

  /** Whether it runs Sentinel HA; otherwise it follows Redis Sentinel's rules. */
  public boolean isOurKind;

  /** Whether it reports no member list, and so votes for any candidate. */
  public boolean isPlain;

  /** Whether it reports that it cannot vote, because of tilt mode or a failing disk. */
  public boolean abstains;

  /** The zone in its last INFO; empty if there was none. */
  public String zone = "";

  private boolean kindAsked;
  private long kindAskedAt = Times.NEVER;

  /** By the id of each master that the peer monitors. */
  private final Map<Long, PeerState> peerStates = new LinkedHashMap<>();

  Peer(Context ctx, String runId, Endpoint address) {
    this(ctx, runId, address, ctx.newLink());
  }

  private Peer(Context ctx, String runId, Endpoint address, LinkId link) {
    this.ctx = ctx;
    this.runId = runId;
    this.address = address;
    this.link = new Link(link, Audience.PEER, ctx.now);
  }

  /** Saves or loads a peer without its per-master state; {@code given} is empty when loading. */
  static Peer pass(Context ctx, Archive archive, Optional<Peer> given) {
    String runId = archive.value(String.class, given.map(p -> p.runId).orElse(""));
    Endpoint address =
        archive.value(Endpoint.class, given.map(p -> p.address).orElse(Endpoint.NOWHERE));
    LinkId id = archive.value(LinkId.class, given.map(p -> p.link.id).orElse(LinkId.NONE));
    Peer peer = given.orElseGet(() -> new Peer(ctx, runId, address, id));
    peer.link.pass(archive);
    peer.isOurKind = archive.flag(peer.isOurKind);
    peer.kindAsked = archive.flag(peer.kindAsked);
    peer.kindAskedAt = archive.number(peer.kindAskedAt);
    peer.abstains = archive.flag(peer.abstains);
    peer.isPlain = archive.flag(peer.isPlain);
    peer.zone = archive.value(String.class, peer.zone);
    ctx.timers.pass(archive, peer);
    return peer;
  }

  void add(PeerState peerState) {
    peerStates.put(peerState.primary().id, peerState);
  }

  void remove(PeerState peerState) {
    peerStates.remove(peerState.primary().id);
  }

  boolean isKnownToNobody() {
    return peerStates.isEmpty();
  }

  /** How many masters share the link. */
  public int references() {
    return peerStates.size();
  }

  public Optional<PeerState> stateOf(long primaryId) {
    return Optional.ofNullable(peerStates.get(primaryId));
  }

  public Collection<PeerState> peerStates() {
    return peerStates.values();
  }

  public void connectionRenewed() {
    kindAsked = false;
    peerStates.values().forEach(PeerState::connectionRenewed);
  }

  /** The shortest down-after of the masters that share the link. */
  public long downAfterMillis() {
    long downAfter = Long.MAX_VALUE;
    for (PeerState peerState : peerStates.values()) {
      downAfter = Math.min(downAfter, peerState.primary().settings.downAfterMillis());
    }
    return downAfter;
  }

  /** Sends INFO once per connection, and periodically to Sentinel HA peers, which may abstain. */
  public void askKind(NextDeadline deadline) {
    long infoPeriod = ctx.tuning.of(Period.INFO_PERIOD);
    boolean mayHaveNews = isOurKind && deadline.due(ctx.now, kindAskedAt + infoPeriod);
    if ((!kindAsked || mayHaveNews) && link.canSend(references())) {
      kindAsked = true;
      kindAskedAt = ctx.now;
      link.send(ctx, new Request.Info(), Map.of());
    }
  }
}
