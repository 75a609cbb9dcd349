/** State that both roles share: replication IDs, offsets, the backlog and the settings. */
@NullMarked
package io.sentinelha.server.replication.stream;

import org.jspecify.annotations.NullMarked;
