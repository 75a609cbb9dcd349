package io.sentinelha.core.engine;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Who wants to be voted for, as supervisors ask each other: the id, and between members of a
 * cluster also the version of the voters whom the candidate means, behind a slash. Where failovers
 * may not begin by themselves, the word {@code /ordered} follows if an operator wants this one. The
 * request has as many arguments as in Redis Sentinel, whichever it is.
 *
 * @param id {@code *} for nobody
 * @param electorate 0 when there was no agreement on the voters
 * @param ordered whether an operator wants the failover
 */
public record Candidate(String id, long electorate, boolean ordered) {

  private static final String ORDERED = "/ordered";
  private static final Pattern OF_OURS =
      Pattern.compile("([0-9a-f]{40})(?:/([1-9][0-9]{0,17}))?(" + ORDERED + ")?");

  /** One who stands because the primary is down. */
  public Candidate(String id, long electorate) {
    this(id, electorate, false);
  }

  /** Reads what was asked. */
  public static Candidate read(String text) {
    Matcher parts = OF_OURS.matcher(text);
    if (!parts.matches()) {
      return new Candidate(text, 0);
    }
    String version = parts.group(2);
    return new Candidate(
        parts.group(1), version == null ? 0 : Long.parseLong(version), parts.group(3) != null);
  }

  @Override
  public String toString() {
    return id + (electorate == 0 ? "" : "/" + electorate) + (ordered ? ORDERED : "");
  }
}
