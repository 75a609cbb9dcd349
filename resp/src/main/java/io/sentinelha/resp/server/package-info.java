/**
 * The core of a RESP server, without sockets: the {@link io.sentinelha.resp.server.CommandServer}
 * with its clients and command table, and the {@link io.sentinelha.resp.server.Dispatcher} that
 * executes requests. All of it runs on one thread. Both daemons extend it with their own commands.
 */
@NullMarked
package io.sentinelha.resp.server;

import org.jspecify.annotations.NullMarked;
