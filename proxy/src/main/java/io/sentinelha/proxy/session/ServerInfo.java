package io.sentinelha.proxy.session;

import java.util.Set;

/**
 * What a session must know about a new server connection.
 *
 * @param id identifies the server process, and is the same in every proxy
 */
public record ServerInfo(String id, Set<Trait> traits) {
  public enum Trait {
    /** Replies to writes wait for {@link SessionEffects#confirmWrites}. */
    CONFIRMS_WRITES,
    /** The proxy has shown its certificate, which the server may have taken for a login. */
    SAW_CERTIFICATE,
    /**
     * It may answer a transaction that its replicas have not confirmed by closing the connection.
     */
    MAY_BE_BUNDLED,
    /** The connection has the session's state already: see {@link SpareSubscription}. */
    PREPARED,
    /** A replica on which no script can write. */
    READ_ONLY,
    /** The master of a standby's source, whose scripts the standby lacks. */
    SOURCE,
    /** The connection serves only the SCAN for which {@link SessionEffects#seek} was called. */
    SCAN_ONLY
  }

  boolean has(Trait trait) {
    return traits.contains(trait);
  }
}
