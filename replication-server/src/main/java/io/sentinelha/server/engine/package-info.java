/**
 * The core of the data server: command execution, the extension point for commands, and shutdown.
 * One thread owns all of it and all data. Replies leave through a {@link
 * io.sentinelha.resp.server.loop.Transport}, so nothing here uses sockets.
 *
 * <p>Must not depend on the command families, which register themselves.
 */
@NullMarked
package io.sentinelha.server.engine;

import org.jspecify.annotations.NullMarked;
