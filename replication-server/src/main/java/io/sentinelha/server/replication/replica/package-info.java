/** The replica's side of replication: the link to the master, role changes and fencing. */
@NullMarked
package io.sentinelha.server.replication.replica;

import org.jspecify.annotations.NullMarked;
