package io.sentinelha.quorum.view;

import java.util.Optional;

/**
 * A {@link ServerState} as the server shows it in INFO. For the leader of the term {@code
 * promised}, this is the server's promise.
 */
public record Report(
    String id,
    Term promised,
    Optional<View> view,
    Rank rank,
    Position position,
    boolean witness,
    boolean leading) {}
