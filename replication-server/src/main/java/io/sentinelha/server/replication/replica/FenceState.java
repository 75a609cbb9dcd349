package io.sentinelha.server.replication.replica;

import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.replication.replica.FenceFile.Fence;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable fence of a replica. A fenced replica takes no data from its master, so that its
 * offset stays fixed while a supervisor selects the new master.
 */
final class FenceState {

  private static final Logger log = LoggerFactory.getLogger(FenceState.class);

  private final Persistence persistence;
  private Fence fence = Fence.NONE;

  FenceState(Persistence persistence) {
    this.persistence = persistence;
  }

  /**
   * Restores the fence at start-up. Throws {@link IllegalArgumentException} if it is unreadable.
   */
  void start(boolean isReplica) {
    fence = file().read();
    if (!fence.isFenced()) {
      return;
    }
    if (isReplica) {
      log.warn(
          "this replica was fenced in epoch {} and does not replicate until it receives REPLICAOF",
          fence.epoch());
    } else {
      log.warn("the fence of epoch {} is lifted: no replicaof is configured", fence.epoch());
      lift();
    }
  }

  private FenceFile file() {
    return new FenceFile(persistence.directory());
  }

  boolean isFenced() {
    return fence.isFenced();
  }

  /** The highest epoch in which this server was fenced, or 0. */
  long epoch() {
    return fence.epoch();
  }

  /**
   * Sets the fence, which is on disk when this returns.
   *
   * @throws IOException if the file cannot be written; the state is then unchanged
   */
  void raise(long epoch) throws IOException {
    Fence next = new Fence(epoch, true);
    file().write(next);
    fence = next;
  }

  /** Removes the fence, but remembers its epoch. */
  void lift() {
    if (!fence.isFenced()) {
      return;
    }
    fence = fence.lifted();
    try {
      file().write(fence);
    } catch (IOException e) {
      log.error(
          "Cannot record that the fence of epoch {} is lifted: {}. After a restart this"
              + " server waits for REPLICAOF again",
          fence.epoch(),
          e.toString());
    }
  }
}
