package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.loop.TaskScheduler;
import io.sentinelha.server.store.ValueType;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The request of a blocked client and the conditions that unblock it.
 *
 * @param keys in request order; empty if the client is not waiting on keys
 * @param type the type that a key must have to wake the client
 * @param wakeOnDelete whether deleting the key or changing its type also wakes the client
 * @param timer null if there is no timeout
 */
record BlockedRequest(
    Command command,
    Args args,
    Database db,
    List<Bytes> keys,
    @Nullable ValueType type,
    boolean wakeOnDelete,
    Consumer<ReplyBuffer> onTimeout,
    TaskScheduler.@Nullable Scheduled timer) {}
