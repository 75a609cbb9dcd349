/** This server's state in the failover protocol of a lossless group, and its file. */
@NullMarked
package io.sentinelha.server.replication.view;

import org.jspecify.annotations.NullMarked;
