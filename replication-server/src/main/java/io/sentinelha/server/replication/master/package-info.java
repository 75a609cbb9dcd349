/** The master's side of replication: full syncs, streaming and waiting for acknowledgements. */
@NullMarked
package io.sentinelha.server.replication.master;

import org.jspecify.annotations.NullMarked;
