package io.sentinelha.server.replication.wire;

import io.sentinelha.resp.server.loop.Transport;

/** The connection from a replica to its master. Writes are flushed immediately. */
public interface MasterTransport extends Transport {

  /** Suspends or resumes reading. Some bytes may still arrive after it is suspended. */
  void reading(boolean on);
}
