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
 * Another supervisor. One link serves all primaries that both watch; what the peer says about each
 * of them is kept in {@link PeerState}s.
 */
public final class Peer extends Schedulable {

  public final String runId;
  public final Endpoint address;
  public final Link link;
  private final Context ctx;

  /** Whether it is one of these supervisors; another one follows Redis Sentinel's rules. */
  public boolean isOurKind;

  /** Whether it said that it knows of no list of voters: it votes for anybody. */
  public boolean isPlain;

  /** Whether it said that it cannot vote: it distrusts its clock, or cannot save. */
  public boolean abstains;

  /** The zone in its last INFO; empty if there was none. */
  public String zone = "";

  private boolean kindAsked;
  private long kindAskedAt = Times.NEVER;

  /** The primaries that this peer is known to watch, by engine id, with its opinion of each. */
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

  /** Archives a peer without its opinions; when loading, what is given does not matter. */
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

  /** How many primaries share the link. */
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

  /** For how long it may be silent: as long as the least patient of the primaries allows. */
  public long downAfterMillis() {
    long downAfter = Long.MAX_VALUE;
    for (PeerState peerState : peerStates.values()) {
      downAfter = Math.min(downAfter, peerState.primary().settings.downAfterMillis());
    }
    return downAfter;
  }

  /** Asks of which kind it is; one of ours is asked again whether it can vote. */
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
