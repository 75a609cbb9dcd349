package io.sentinelha.proxy.routing;

import java.net.InetSocketAddress;

/**
 * A server process. After a restart at the same address it is another backend.
 *
 * @param runId empty if the proxy may not read INFO
 * @param isSource it belongs to the source, to which a standby forwards its clients
 * @param mayBeBundled false if its INFO shows Redis or Valkey
 */
public record Backend(
    InetSocketAddress socket, String runId, boolean isSource, boolean mayBeBundled) {

  /** A server of the group itself. */
  public Backend(InetSocketAddress socket, String runId) {
    this(socket, runId, false, false);
  }

  /** A name that does not depend on the address by which a proxy reaches the server. */
  public String id() {
    return runId.isEmpty() ? socket.toString() : runId;
  }
}
