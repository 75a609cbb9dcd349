package io.sentinelha.core.link;

import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.protocol.RedisCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Batches the commands for one connection into one write. Lettuce would make a system call for
 * each, and hundreds of requests may go to one peer at once.
 */
final class CommandBatcher {

  private final RedisChannelWriter writer;
  private final Executor thread;
  private final Queue<RedisCommand<String, String, ?>> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /**
   * @param thread the connection's event loop
   */
  CommandBatcher(RedisChannelWriter writer, Executor thread) {
    this.writer = writer;
    this.thread = thread;
  }

  void add(RedisCommand<String, String, ?> command) {
    waiting.add(command);
    if (scheduled.compareAndSet(false, true)) {
      try {
        thread.execute(this::send);
      } catch (RejectedExecutionException e) {
        waiting.clear(); // Shutting down; no caller waits for a reply.
      }
    }
  }

  private void send() {
    scheduled.set(false); // Commands added from here on schedule another write.
    List<RedisCommand<String, String, ?>> all = new ArrayList<>();
    for (var next = waiting.poll(); next != null; next = waiting.poll()) {
      all.add(next);
    }
    if (all.size() == 1) {
      writer.write(all.get(0));
    } else if (!all.isEmpty()) {
      writer.write(all);
    }
  }
}
