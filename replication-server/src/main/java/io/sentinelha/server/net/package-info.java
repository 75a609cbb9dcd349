/** The data server's outgoing connections: to its master and to MIGRATE targets. */
@NullMarked
package io.sentinelha.server.net;

import org.jspecify.annotations.NullMarked;
