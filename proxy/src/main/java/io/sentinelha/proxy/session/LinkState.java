package io.sentinelha.proxy.session;

/** Where a session stands with its server: connected by a {@link ServerLink}, or not. */
sealed interface LinkState permits LinkState.Unlinked, ServerLink {
  enum Unlinked implements LinkState {
    /** Nothing needs a server. */
    IDLE,
    /** The first attempt to connect is under way. */
    CONNECTING,
    /** No server takes the connection, so requests wait for one. */
    AWAITING_SERVER,
    /** The session is over. */
    ENDED
  }
}
