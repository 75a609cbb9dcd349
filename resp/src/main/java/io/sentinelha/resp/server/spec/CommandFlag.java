package io.sentinelha.resp.server.spec;

import java.util.Locale;

/** Command flags, with the order and names of COMMAND INFO. */
public enum CommandFlag {
  WRITE,
  READONLY,
  DENYOOM,
  ADMIN,
  PUBSUB,
  NOSCRIPT,
  BLOCKING,
  LOADING,
  STALE,
  SKIP_MONITOR,
  SKIP_SLOWLOG,
  ASKING,
  FAST,
  /** May be run before the client has authenticated. */
  NO_AUTH,
  /** May replicate without being a write. As in Redis, COMMAND INFO omits it. */
  MAY_REPLICATE,
  NO_MANDATORY_KEYS,
  NO_ASYNC_LOADING,
  NO_MULTI,
  MOVABLEKEYS,
  ALLOW_BUSY;

  private final String word = name().toLowerCase(Locale.ROOT);

  /** Whether COMMAND INFO lists it. */
  public boolean isShown() {
    return this != MAY_REPLICATE;
  }

  /** As on the wire. */
  public String word() {
    return word;
  }
}
