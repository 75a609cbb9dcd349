package io.sentinelha.resp.command;

import io.sentinelha.resp.server.Client;
import java.util.List;

/**
 * What a client said with CLIENT TRACKING and CLIENT CACHING.
 *
 * @param on whether keys are tracked at all
 * @param choice whether keys count only when, or unless, CLIENT CACHING said so
 * @param broadcast whether prefixes count instead of keys that were read
 * @param noLoop whether the client's own changes are left out
 * @param redirect id of the connection that hears of invalidations, 0 for this one
 * @param prefixes for broadcast; empty means all keys
 * @param caching what CLIENT CACHING said about the next command
 */
public record Tracking(
    boolean on,
    Choice choice,
    boolean broadcast,
    boolean noLoop,
    long redirect,
    List<String> prefixes,
    Caching caching) {

  /** Which keys count. */
  public enum Choice {
    ALL,
    OPTIN,
    OPTOUT
  }

  /** What was said about the next command. */
  public enum Caching {
    UNSAID,
    YES,
    NO
  }

  /** How every connection begins. */
  static final Tracking OFF =
      new Tracking(false, Choice.ALL, false, false, 0, List.of(), Caching.UNSAID);

  public Tracking {
    prefixes = List.copyOf(prefixes);
  }

  /** What a client has said. */
  public static Tracking of(Client client) {
    Tracking said = client.attachment(Tracking.class);
    return said == null ? OFF : said;
  }

  /** The same with something else said about the next command. */
  Tracking withCaching(Caching said) {
    return new Tracking(on, choice, broadcast, noLoop, redirect, prefixes, said);
  }

  /** Whether the client caches what it reads now. */
  public boolean remembersReads() {
    return on
        && !broadcast
        && (choice == Choice.OPTIN ? caching == Caching.YES : caching != Caching.NO);
  }
}
