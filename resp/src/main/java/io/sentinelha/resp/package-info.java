/**
 * The Redis serialization protocol, RESP2 and RESP3. The daemons use {@link RequestReader}, {@link
 * Args} and {@link ReplyBuffer}; clients use {@link RespReader} and {@link RespValue}. No class
 * here performs I/O, and only immutable ones are thread-safe.
 *
 * <p>The subpackages build a server on top: {@code server} dispatches commands, {@code net} handles
 * sockets, {@code acl} handles users, and {@code command} implements the commands that both daemons
 * share.
 */
@NullMarked
package io.sentinelha.resp;

import org.jspecify.annotations.NullMarked;
