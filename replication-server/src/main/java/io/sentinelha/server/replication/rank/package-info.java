/** Tracks and stores the rank, by which the data of any two servers can be compared. */
@NullMarked
package io.sentinelha.server.replication.rank;

import org.jspecify.annotations.NullMarked;
