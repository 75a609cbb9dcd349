package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;
import java.util.OptionalLong;

/** The state of one peer for one master: its down report, its vote and the pending query. */
public final class PeerState {

  /**
   * A peer's answer to the question for its last vote.
   *
   * @param askedAt by {@link StockState#tick}
   */
  public record LastVote(String candidate, long epoch, long askedAt) {}

  public final PeerSupervisor peer;

  /** Since when the peer is subjectively down, by this master's down-after. */
  public long downSince = EngineTime.NEVER;

  private boolean reportsDown;
  private long reportedAt = EngineTime.NEVER;
  private Optional<String> votedFor = Optional.empty();
  private Epoch votedIn = Epoch.ZERO;

  /** When the peer became known for this master. */
  private final long discoveredAt;

  public long lastHelloAt = EngineTime.NEVER;

  /** When a hello last gave the address by which the peer is known. */
  public long addressAnnouncedAt;

  public Epoch configEpoch = Epoch.ZERO;

  /** The master's address in the peer's last hello. */
  public Endpoint named = Endpoint.NOWHERE;

  private long queriedAt = EngineTime.NEVER;

  private boolean queryInFlight;

  /** Whether the query in flight is about a master that has since been replaced. */
  private boolean queryIsStale;

  private long voteAskedIn = -1;
  private long voteAnsweredIn = -1;

  /** Present if the query in flight only asks for the peer's last vote. */
  private OptionalLong lastVoteAskedAt = OptionalLong.empty();

  private Optional<LastVote> lastVote = Optional.empty();

  public final HelloSchedule hello = new HelloSchedule();
  public final PeerDelivery pause = new PeerDelivery();
  public final PeerDelivery removals = new PeerDelivery();
  public final ModeExchange mode = new ModeExchange();
  public final SummaryExchange summary = new SummaryExchange();
  public final CopyExchange copies = new CopyExchange();

  PeerState(PeerSupervisor peer, long discoveredAt) {
    this.peer = peer;
    this.discoveredAt = discoveredAt;
    this.addressAnnouncedAt = discoveredAt;
  }

  /** When the peer's last hello arrived, or else when it was discovered. */
  public long silentSince() {
    return lastHelloAt == EngineTime.NEVER ? discoveredAt : lastHelloAt;
  }

  /** A hello arrived from the peer. */
  public void helloReceived(Endpoint master, Epoch config, long now) {
    named = master;
    lastHelloAt = now;
    configEpoch = config;
  }

  public boolean isDown() {
    return downSince != EngineTime.NEVER;
  }

  /** Whether the peer recently reported the master as down. */
  public boolean reportsDown(EngineContext ctx, long validMillis) {
    if (!reportsDown) {
      return false;
    }
    if (ctx.now - reportedAt > validMillis) {
      reportsDown = false;
      return false;
    }
    ctx.wakeAt(reportedAt + validMillis + 1);
    return true;
  }

  /** Whether the peer's last answer, however old, was that the master is down. */
  public boolean reportedDown() {
    return reportsDown;
  }

  public Optional<String> votedFor() {
    return votedFor;
  }

  public Epoch votedIn() {
    return votedIn;
  }

  /** Applies the peer's answer; returns false and ignores it if it is about a former master. */
  public boolean answered(long now, boolean down) {
    boolean isAboutPresent = !queryIsStale;
    queryEnded();
    if (isAboutPresent) {
      reportsDown = down;
      reportedAt = now;
    }
    return isAboutPresent;
  }

  /** Whether the request for a vote in this epoch has ended, with or without one. */
  public boolean hasAnsweredIn(Epoch epoch) {
    return voteAnsweredIn == epoch.value();
  }

  /** The query that has just begun only asks for the last vote. */
  public void lastVoteRequested(long tick) {
    lastVoteAskedAt = OptionalLong.of(tick);
  }

  /** Applies the answer if the query only asked for the last vote, and returns whether it did. */
  public boolean lastVoteReported(String candidate, long epoch) {
    if (lastVoteAskedAt.isEmpty()) {
      return false;
    }
    lastVote = Optional.of(new LastVote(candidate, epoch, lastVoteAskedAt.getAsLong()));
    queryEnded();
    return true;
  }

  public Optional<LastVote> lastVote() {
    return lastVote;
  }

  /** Another election was won, so the answers so far are of no use. */
  public void forgetLastVote() {
    lastVote = Optional.empty();
  }

  public void queryEnded() {
    lastVoteAskedAt = OptionalLong.empty();
    voteAnsweredIn = voteAskedIn;
    queryInFlight = false;
    queryIsStale = false;
  }

  public void voted(String leader, Epoch epoch) {
    votedFor = Optional.of(leader);
    votedIn = epoch;
  }

  /** Whether to send the query now: once per period, but an epoch's first vote request at once. */
  public boolean beginQuery(EngineContext ctx, long period, LinkRequest.IsDown question) {
    if (queryInFlight || !peer.link.canSend(peer.references())) {
      return false; // The answer triggers another evaluation.
    }
    boolean newCandidacy = question.candidate().isPresent() && question.epoch() != voteAskedIn;

    if (newCandidacy || queriedAt == EngineTime.NEVER || ctx.isDue(queriedAt + period)) {
      queryInFlight = true;
      queriedAt = ctx.now;
      if (question.candidate().isPresent()) {
        voteAskedIn = question.epoch();
      }
      ctx.wakeAt(ctx.now + period);
      return true;
    }
    return false;
  }

  /** Makes a query due at once. */
  public void scheduleQuery() {
    queriedAt = EngineTime.NEVER;
  }

  public void connectionRenewed() {
    queryEnded();
    queriedAt = EngineTime.NEVER;
    hello.connectionRenewed();
    pause.connectionRenewed();
    removals.connectionRenewed();
    mode.connectionRenewed();
    summary.connectionRenewed();
    copies.connectionRenewed();
  }

  /** Discards the answers about the former master. */
  void masterMoved() {
    reportsDown = false;
    reportedAt = EngineTime.NEVER;
    queriedAt = EngineTime.NEVER;
    queryIsStale = queryInFlight;
  }
}
