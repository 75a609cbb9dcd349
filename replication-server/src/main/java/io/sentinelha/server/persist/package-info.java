/**
 * Persistence: RDB files, the append-only file (AOF), snapshots without fork, and loading. Runs on
 * the engine's thread, and leaves slow encoding and disk I/O to helper threads.
 */
@NullMarked
package io.sentinelha.server.persist;

import org.jspecify.annotations.NullMarked;
