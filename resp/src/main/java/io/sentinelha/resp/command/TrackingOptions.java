package io.sentinelha.resp.command;

import io.sentinelha.resp.server.ServerClient;
import java.util.List;

/**
 * A client's options from CLIENT TRACKING and CLIENT CACHING.
 *
 * @param on whether keys are tracked at all
 * @param choice whether reads are tracked always, only after CACHING YES, or except after CACHING
 *     NO
 * @param broadcast whether prefixes are tracked instead of the keys read
 * @param noLoop whether the client's own changes are left out
 * @param redirect the ID of the client that receives invalidations; 0 for this one
 * @param prefixes for broadcast; empty means all keys
 * @param caching the CLIENT CACHING choice for the next command
 */
public record TrackingOptions(
    boolean on,
    Choice choice,
    boolean broadcast,
    boolean noLoop,
    long redirect,
    List<String> prefixes,
    Caching caching) {

  public enum Choice {
    ALL,
    OPTIN,
    OPTOUT
  }

  public enum Caching {
    UNSET,
    YES,
    NO
  }

  static final TrackingOptions OFF =
      new TrackingOptions(false, Choice.ALL, false, false, 0, List.of(), Caching.UNSET);

  public TrackingOptions {
    prefixes = List.copyOf(prefixes);
  }

  public static TrackingOptions of(ServerClient client) {
    TrackingOptions value = client.attachment(TrackingOptions.class);
    return value == null ? OFF : value;
  }

  TrackingOptions withCaching(Caching value) {
    return new TrackingOptions(on, choice, broadcast, noLoop, redirect, prefixes, value);
  }

  /** Whether the keys that the current command reads must be tracked. */
  public boolean tracksReads() {
    return on
        && !broadcast
        && (choice == Choice.OPTIN ? caching == Caching.YES : caching != Caching.NO);
  }
}
