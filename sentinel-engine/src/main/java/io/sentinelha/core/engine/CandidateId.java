package io.sentinelha.core.engine;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The candidate argument of a vote request: {@code ID[/ELECTORATE][/ordered]}. The suffixes extend
 * the id so that the request has as many arguments as in Redis Sentinel.
 *
 * @param id {@code *} if no vote is requested
 * @param electorate the version of the cluster's member list; 0 without a cluster
 * @param ordered whether an operator requested the failover, which overrides a pause
 */
public record CandidateId(String id, long electorate, boolean ordered) {

  private static final String ORDERED = "/ordered";
  private static final Pattern EXTENDED_ID =
      Pattern.compile("([0-9a-f]{40})(?:/([1-9][0-9]{0,17}))?(" + ORDERED + ")?");

  /** A candidate for an automatic failover. */
  public CandidateId(String id, long electorate) {
    this(id, electorate, false);
  }

  /** Parses the argument; text of any other form is taken as a plain id. */
  public static CandidateId parse(String text) {
    Matcher parts = EXTENDED_ID.matcher(text);
    if (!parts.matches()) {
      return new CandidateId(text, 0);
    }
    String version = parts.group(2);
    return new CandidateId(
        parts.group(1), version == null ? 0 : Long.parseLong(version), parts.group(3) != null);
  }

  @Override
  public String toString() {
    return id + (electorate == 0 ? "" : "/" + electorate) + (ordered ? ORDERED : "");
  }
}
