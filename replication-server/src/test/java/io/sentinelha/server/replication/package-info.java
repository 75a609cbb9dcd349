/** Tests of replication, partly against redis-server. */
@NullMarked
package io.sentinelha.server.replication;

import org.jspecify.annotations.NullMarked;
