package io.sentinelha.server.replication.master;

import io.sentinelha.resp.server.loop.Transport;
import java.io.IOException;

/** The transfer of a snapshot to one replica. */
public interface SnapshotTransfer {

  /** Writes the next available bytes to the transport, and returns their number. */
  int send(Transport to, int maxBytes) throws IOException;

  /** Whether the whole snapshot has been written. */
  boolean isSent();

  /** Releases resources after completion or disconnection. */
  void close();
}
