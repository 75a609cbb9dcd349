/**
 * Databases and the behaviour of their keys: expiry, eviction, blocking, transactions,
 * notifications and propagation.
 */
@NullMarked
package io.sentinelha.server.keyspace;

import org.jspecify.annotations.NullMarked;
