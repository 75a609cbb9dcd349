package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;

/** The state of one peer for one master: its down report, its vote and the pending query. */
public final class PeerState {

  private final WatchedPrimary primary;
  public final Peer peer;

  /** Since when the peer is subjectively down, by this master's down-after. */
  public long downSince = Times.NEVER;

  private boolean saysDown;
  private long saidAt = Times.NEVER;
  private Optional<String> votedFor = Optional.empty();
  private Epoch votedIn = Epoch.ZERO;

  /** When the peer became known for this master. */
  private long metAt = Times.NEVER;

  public long heardAt = Times.NEVER;
  public Epoch configEpoch = Epoch.ZERO;

  private long askedAt = Times.NEVER;

  /** The deadline for the next query; {@link Times#NEVER} for none. */
  private long askBy = Times.NEVER;

  private boolean askInFlight;

  /** Whether the query in flight is about a master that has since been replaced. */
  private boolean askedOfFormer;

  private long voteAskedIn = -1;
  public final HelloTurn hello = new HelloTurn();
  public final PeerDelivery pause = new PeerDelivery();
  public final PeerDelivery removals = new PeerDelivery();

  PeerState(WatchedPrimary primary, Peer peer) {
    this.primary = primary;
    this.peer = peer;
  }

  /** The state of a newly discovered peer. */
  static PeerState met(Context ctx, WatchedPrimary primary, Peer peer) {
    PeerState peerState = new PeerState(primary, peer);
    peerState.metAt = ctx.now;
    return peerState;
  }

  public WatchedPrimary primary() {
    return primary;
  }

  /** When the peer's last hello arrived, or else when it was discovered. */
  public long silentSince() {
    return heardAt == Times.NEVER ? metAt : heardAt;
  }

  /** A hello arrived from the peer. */
  public void heard(Epoch config, long now) {
    heardAt = now;
    configEpoch = config;
  }

  public boolean isDown() {
    return downSince != Times.NEVER;
  }

  /** Whether the peer recently reported the master as down. */
  public boolean saysDown(long now, long validMillis, NextDeadline deadline) {
    if (!saysDown) {
      return false;
    }
    if (now - saidAt > validMillis) {
      saysDown = false;
      return false;
    }
    deadline.at(saidAt + validMillis + 1);
    return true;
  }

  /** Whether the peer's last answer, however old, was that the master is down. */
  public boolean saidDown() {
    return saysDown;
  }

  public Optional<String> votedFor() {
    return votedFor;
  }

  public Epoch votedIn() {
    return votedIn;
  }

  /** Applies the peer's answer; returns false and ignores it if it is about a former master. */
  public boolean answered(long now, boolean down) {
    boolean isAboutPresent = !askedOfFormer;
    askEnded();
    if (isAboutPresent) {
      saysDown = down;
      saidAt = now;
    }
    return isAboutPresent;
  }

  private void askEnded() {
    askInFlight = false;
    askedOfFormer = false;
  }

  public void voted(String leader, Epoch epoch) {
    votedFor = Optional.of(leader);
    votedIn = epoch;
  }

  public void askFailed() {
    askEnded();
  }

  /** Sends the query once per period; the first vote request of an epoch does not wait. */
  public void ask(Context ctx, long period, Request.IsDown question, NextDeadline deadline) {
    if (askInFlight || !peer.link.canSend(peer.references())) {
      return; // The answer triggers another evaluation.
    }
    boolean newCandidacy = question.candidate().isPresent() && question.epoch() != voteAskedIn;
    long next = askBy == Times.NEVER ? askedAt + period : Math.min(askBy, askedAt + period);
    if (newCandidacy || askedAt == Times.NEVER || deadline.due(ctx.now, next)) {
      askBy = Times.NEVER;
      askInFlight = true;
      askedAt = ctx.now;
      if (question.candidate().isPresent()) {
        voteAskedIn = question.epoch();
        primary.observer.voteAsked(peer, question.epoch());
      }
      peer.link.send(ctx, question, primary.settings.renamedCommands());
      deadline.at(ctx.now + period);
    }
  }

  /** Makes a query due at once. */
  public void wantAsk() {
    askedAt = Times.NEVER;
  }

  /** Makes a query due as soon as the last one is {@code spare} milliseconds old. */
  public void wantAsk(long now, long spare) {
    if (Times.passed(now, askedAt, spare)) {
      wantAsk();
    } else {
      askBy = askedAt + spare;
    }
  }

  void connectionRenewed() {
    askEnded();
    askedAt = Times.NEVER;
    hello.connectionRenewed();
    pause.connectionRenewed();
    removals.connectionRenewed();
  }

  void pass(Archive archive) {
    downSince = archive.number(downSince);
    saysDown = archive.flag(saysDown);
    saidAt = archive.number(saidAt);
    votedFor = archive.optional(String.class, votedFor);
    votedIn = archive.value(Epoch.class, votedIn);
    heardAt = archive.number(heardAt);
    configEpoch = archive.value(Epoch.class, configEpoch);
    askedAt = archive.number(askedAt);
    askInFlight = archive.flag(askInFlight);
    askedOfFormer = archive.flag(askedOfFormer);
    voteAskedIn = archive.number(voteAskedIn);
    hello.pass(archive);
    metAt = archive.number(metAt);
    askBy = archive.number(askBy);
    pause.pass(archive);
    removals.pass(archive);
  }

  /** Discards the answers about the former master. */
  void primaryMoved() {
    saysDown = false;
    saidAt = Times.NEVER;
    askedAt = Times.NEVER;
    askedOfFormer = askInFlight;
    hello.want();
  }
}
