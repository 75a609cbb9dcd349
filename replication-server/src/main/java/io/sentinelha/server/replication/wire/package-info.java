/** The byte level of a replica's connection to its master. */
@NullMarked
package io.sentinelha.server.replication.wire;

import org.jspecify.annotations.NullMarked;
