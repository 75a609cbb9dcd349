/** The listpack entry encoding of Redis, shared by collections, streams and the RDB reader. */
@NullMarked
package io.sentinelha.server.store.packed;

import org.jspecify.annotations.NullMarked;
