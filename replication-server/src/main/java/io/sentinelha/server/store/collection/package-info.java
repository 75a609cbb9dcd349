/**
 * Hashes, lists, sets and sorted sets. Small ones are packed into one array; large ones consist of
 * copy-on-write chunks. One thread modifies a value, while another may read a frozen copy.
 */
@NullMarked
package io.sentinelha.server.store.collection;

import org.jspecify.annotations.NullMarked;
