/** An off-heap allocator for small records, which it treats as opaque bytes. */
@NullMarked
package io.sentinelha.server.store.arena;

import org.jspecify.annotations.NullMarked;
