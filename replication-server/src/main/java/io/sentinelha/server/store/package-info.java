/**
 * The in-memory storage: the hash table of keys and their values. These are single-threaded data
 * structures without I/O; callers pass in the time.
 */
@NullMarked
package io.sentinelha.server.store;

import org.jspecify.annotations.NullMarked;
