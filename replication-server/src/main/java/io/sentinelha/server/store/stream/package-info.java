/** Streams, their consumer groups and pending entries, with constant-time snapshots. */
@NullMarked
package io.sentinelha.server.store.stream;

import org.jspecify.annotations.NullMarked;
