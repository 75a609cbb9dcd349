package io.sentinelha.proxy;

import io.sentinelha.proxy.net.Channels;
import io.sentinelha.proxy.routing.Backend;
import java.util.Map;
import java.util.Optional;

/**
 * One client in the operator's list.
 *
 * @param via the local address of its server connection, which the server shows as the client's
 */
record ClientEntry(String address, Optional<Backend> server, String via) {
  /** A line in the format of CLIENT LIST. */
  String toLine(String master, Map<Backend, Map<String, String>> idsByAddress) {
    return "master=%s addr=%s server=%s via=%s id=%s"
        .formatted(
            master,
            address,
            server.map(backend -> Channels.text(backend.socket())).orElse(""),
            via,
            server.map(idsByAddress::get).map(ids -> ids.get(via)).orElse(""));
  }
}
