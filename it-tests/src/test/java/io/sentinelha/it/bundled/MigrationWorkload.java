package io.sentinelha.it.bundled;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Calls a function on the current master that writes expiring hash fields and a stream. */
final class MigrationWorkload implements AutoCloseable {

  private static final long FAR_FUTURE = 9_000_000_000_000L;
  private static final long PAUSE_NANOS = 20_000_000;
  private static final String LIBRARY =
      """
      #!lua name=migration
      redis.register_function('record', function(keys, args)
        local id = args[1]
        redis.call('HSETEX', 'lasting', 'PXAT', id, 'FIELDS', 1, id, 'v')
        redis.call('HSETEX', 'brief', 'PX', 200, 'FIELDS', 1, id, 'v')
        redis.call('XADD', 'events', id, 'f', 'v')
        redis.call('XREADGROUP', 'GROUP', 'g', 'c', 'STREAMS', 'events', '>')
        return id
      end)
      redis.register_function{function_name = 'missing', flags = {'no-writes'},
        callback = function(keys, ids)
          local missing = {}
          for _, id in ipairs(ids) do
            if redis.call('HPEXPIRETIME', 'lasting', 'FIELDS', 1, id)[1] ~= tonumber(id)
                or #redis.call('XRANGE', 'events', id, id) ~= 1
                or #redis.call('XPENDING', 'events', 'g', id, id, 1, 'c') ~= 1 then
              table.insert(missing, id)
            end
          end
          return missing
        end}
      """;

  private final ProcessGroup group;
  private final List<String> acknowledged = new CopyOnWriteArrayList<>();
  private final CompletableFuture<?> writer;
  private volatile boolean closed;

  MigrationWorkload(ProcessGroup group) throws IOException {
    this.group = group;
    try (RespClient master = group.connect(group.master())) {
      assertThat(RespClient.text(master.call("FUNCTION", "LOAD", LIBRARY))).isEqualTo("migration");
      master.call("XGROUP", "CREATE", "events", "g", "0", "MKSTREAM");
    }
    writer = CompletableFuture.runAsync(this::write, task -> new Thread(task, "writer").start());
  }

  /** Stays with a node for as long as it accepts writes, as a client with an old address does. */
  private void write() {
    int node = 0;
    for (long id = FAR_FUTURE; !closed; id++) {
      if (isAccepted(group.servers().get(node), Long.toString(id))) {
        acknowledged.add(Long.toString(id));
      } else {
        node = (node + 1) % ProcessGroup.NODES;
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private boolean isAccepted(ServerProcess node, String id) {
    try (RespClient client = group.connect(node)) {
      return client.call("FCALL", "record", "0", id) instanceof RespValue.Bulk;
    } catch (IOException restarting) {
      return false;
    }
  }

  void awaitMoreWrites() {
    int wanted = acknowledged.size() + 5;
    until("more writes are acknowledged", () -> acknowledged.size() >= wanted);
  }

  /** Waits until every node has every write that was acknowledged so far. */
  void assertNothingIsLost() {
    awaitOnAllNodes(
        new RespValue.Array(List.of()),
        Stream.concat(Stream.of("FCALL_RO", "missing", "0"), acknowledged.stream())
            .toArray(String[]::new));
  }

  /** Stops writing, and waits until the short-lived fields have expired everywhere. */
  void finish() {
    close();
    assertNothingIsLost();
    awaitOnAllNodes(new RespValue.Int(0), "EXISTS", "brief");
  }

  private void awaitOnAllNodes(RespValue expected, String... command) {
    for (ServerProcess node : group.servers()) {
      until(
          node.name() + " replies " + expected + " to " + command[0],
          () -> {
            try (RespClient client = group.connect(node)) {
              RespValue reply = client.call(command);
              if (!reply.equals(expected)) {
                throw new IOException("it replies " + reply);
              }
              return true;
            }
          });
    }
  }

  @Override
  public void close() {
    closed = true;
    writer.join();
  }
}
