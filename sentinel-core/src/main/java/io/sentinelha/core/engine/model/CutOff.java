package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.context.Times;

/** Whether a replica was told to follow nobody, so that it gets and confirms no more. */
public final class CutOff {

  private static final long NOTHING = 0;

  private long askedIn = NOTHING;
  private long answeredIn = NOTHING;

  /** Answered, and a report has come since: it may have copied another stream just before. */
  private long confirmedIn = NOTHING;

  /** The epoch in which it says that it was cut off. */
  private long reported = NOTHING;

  private long reportedSince = Times.NEVER;

  /** The epoch in which it was told to fetch what another replica has, and in which it refused. */
  private long fetchedIn = NOTHING;

  private long refusedFetchIn = NOTHING;

  /** The epoch in which it was told to be a primary no longer. */
  private long demotedIn = NOTHING;

  /** Whether it has yet to be told in this epoch; true once. */
  public boolean begin(long epoch) {
    boolean isNew = askedIn != epoch;
    askedIn = epoch;
    return isNew;
  }

  /** The same for one that must become a replica first. */
  public boolean beginDemotion(long epoch) {
    boolean isNew = demotedIn != epoch;
    demotedIn = epoch;
    askedIn = epoch;
    return isNew;
  }

  /** What was said on a connection that is gone may not have been heard. */
  void connectionRenewed() {
    askedIn = confirmedIn;
    demotedIn = NOTHING;
    answeredIn = confirmedIn;
  }

  /** It did what it was told in this epoch. A late answer says nothing about a later one. */
  public void answered(long epoch) {
    answeredIn = epoch == askedIn ? epoch : answeredIn;
  }

  /** A report has come. Replies keep their order, so it is newer than every answer so far. */
  void reportCame() {
    confirmedIn = answeredIn;
  }

  public boolean isIn(long epoch) {
    return confirmedIn == epoch;
  }

  public boolean mayFetchIn(long epoch) {
    return isIn(epoch) && refusedFetchIn != epoch;
  }

  /** It is told to fetch; true the first time in an epoch. */
  public boolean beginFetch(long epoch) {
    boolean isNew = fetchedIn != epoch;
    fetchedIn = epoch;
    return isNew;
  }

  public boolean hasFetchedIn(long epoch) {
    return fetchedIn == epoch;
  }

  /** It refused an order of this epoch or a later one; after its fence that is the one to fetch. */
  public void refused(long epoch) {
    refusedFetchIn = epoch >= fetchedIn ? fetchedIn : refusedFetchIn;
  }

  /** The node said in which epoch it was cut off; 0 if it is not. */
  public void takeReport(long epoch, long now) {
    if (epoch != reported) {
      reported = epoch;
      reportedSince = now;
    }
  }

  /** The epoch in which it says that it was cut off; 0 if it follows. */
  public long reported() {
    return reported;
  }

  /** When it first said so, or something was last done about it. */
  public long reportedSince() {
    return reportedSince;
  }

  /** Something is done about it. */
  public void seenTo(long now) {
    reportedSince = now;
  }

  void pass(Archive archive) {
    askedIn = archive.number(askedIn);
    answeredIn = archive.number(answeredIn);
    confirmedIn = archive.number(confirmedIn);
    reported = archive.number(reported);
    reportedSince = archive.number(reportedSince);
    demotedIn = archive.number(demotedIn);
    fetchedIn = archive.number(fetchedIn);
    refusedFetchIn = archive.number(refusedFetchIn);
  }
}
