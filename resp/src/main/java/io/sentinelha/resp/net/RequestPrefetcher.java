package io.sentinelha.resp.net;

import io.sentinelha.resp.server.ServerClient;

/** Previews pipelined requests before they run, so that the server can prefetch their data. */
@FunctionalInterface
public interface RequestPrefetcher {

  RequestPrefetcher NONE = (client, bytes, from, to) -> to;

  /**
   * Previews some of the requests in {@code bytes[from, to)}.
   *
   * @param from where a request begins
   * @return the offset at which the next preview should start
   */
  int prefetch(ServerClient client, byte[] bytes, int from, int to);
}
