/** How late the data of a server are, so that those of any two can be compared. */
@NullMarked
package io.sentinelha.server.replication.rank;

import org.jspecify.annotations.NullMarked;
