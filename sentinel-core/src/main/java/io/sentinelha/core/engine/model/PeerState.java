package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;

/** What one peer thinks of one primary, and what this supervisor thinks of the peer there. */
public final class PeerState {

  private final WatchedPrimary primary;
  public final Peer peer;

  /** Whether the peer, judged by this primary's patience, is subjectively down. */
  public long downSince = Times.NEVER;

  private boolean saysDown;
  private long saidAt = Times.NEVER;
  private Optional<String> votedFor = Optional.empty();
  private Epoch votedIn = Epoch.ZERO;

  /** When the peer became known for this primary. */
  private long metAt = Times.NEVER;

  public long heardAt = Times.NEVER;
  public Epoch configEpoch = Epoch.ZERO;

  private long askedAt = Times.NEVER;

  /** A moment at which to ask in any case; {@link Times#NEVER} for none. */
  private long askBy = Times.NEVER;

  private boolean askInFlight;

  /** Whether the question in flight is about an address that the primary has left meanwhile. */
  private boolean askedOfFormer;

  private long voteAskedIn = -1;
  public final HelloTurn hello = new HelloTurn();
  public final PeerDelivery pause = new PeerDelivery();
  public final PeerDelivery removals = new PeerDelivery();

  PeerState(WatchedPrimary primary, Peer peer) {
    this.primary = primary;
    this.peer = peer;
  }

  /** An opinion of somebody who becomes known now. */
  static PeerState met(Context ctx, WatchedPrimary primary, Peer peer) {
    PeerState peerState = new PeerState(primary, peer);
    peerState.metAt = ctx.now;
    return peerState;
  }

  public WatchedPrimary primary() {
    return primary;
  }

  /** When the peer last said hello; before its first one, when it became known. */
  public long silentSince() {
    return heardAt == Times.NEVER ? metAt : heardAt;
  }

  /** The peer said hello. */
  public void heard(Epoch config, long now) {
    heardAt = now;
    configEpoch = config;
  }

  public boolean isDown() {
    return downSince != Times.NEVER;
  }

  /** Whether the peer said lately that the primary is down. */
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

  /** Whether the peer's last word, however old, was that the primary is down. */
  public boolean saidDown() {
    return saysDown;
  }

  public Optional<String> votedFor() {
    return votedFor;
  }

  public Epoch votedIn() {
    return votedIn;
  }

  /**
   * The peer answered. A word about the former primary says nothing of the present one.
   *
   * @return whether it is about the present primary
   */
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

  /**
   * Asks the peer about the primary.
   *
   * @param period time since the last question before a new one is put; a first request for a vote
   *     does not wait
   */
  public void ask(Context ctx, long period, Request.IsDown question, NextDeadline deadline) {
    if (askInFlight || !peer.link.canSend(peer.references())) {
      return; // Looked at again when the answer comes.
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

  /** The next look asks at once. */
  public void wantAsk() {
    askedAt = Times.NEVER;
  }

  /** Asks at once, or when the last question is as old as {@code spare}. */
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

  /** The primary moved: what was said about the old one is void. */
  void primaryMoved() {
    saysDown = false;
    saidAt = Times.NEVER;
    askedAt = Times.NEVER;
    askedOfFormer = askInFlight;
    hello.want();
  }
}
