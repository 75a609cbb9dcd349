package io.sentinelha.resp.server.loop;

/**
 * The replication stream of one replica, as its connection sees it. It is buffered apart from
 * replies.
 */
public interface ReplicaFeed {

  /** The bytes not yet sent. They count toward {@code client-output-buffer-limit}. */
  long pending();

  /** The number of pending bytes that is allowed regardless of the limit. */
  long allowance();

  /** Called when the transport becomes writable again. */
  void onWritable();

  /** Called when the replica sends an empty line as a keepalive. */
  void heartbeat();
}
