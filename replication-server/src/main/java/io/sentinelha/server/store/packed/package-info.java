/** Byte encodings that the store and the RDB code share: listpack entries and numbers. */
@NullMarked
package io.sentinelha.server.store.packed;

import org.jspecify.annotations.NullMarked;
