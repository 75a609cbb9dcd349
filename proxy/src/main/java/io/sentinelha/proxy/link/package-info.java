/**
 * The link of a standby: it surveys the source, and relays its replication stream to the head when
 * {@code SyncRule} allows that. It knows nothing of the proxy's clients.
 */
@NullMarked
package io.sentinelha.proxy.link;

import org.jspecify.annotations.NullMarked;
