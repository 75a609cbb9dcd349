package io.sentinelha.proxy;

import io.netty.util.NetUtil;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.HostPort;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One client in the operator's list.
 *
 * @param via the local address of its server connection, which the server shows as the client's
 */
record ClientEntry(String address, Optional<Backend> server, String via) {
  static String text(@Nullable SocketAddress address) {
    return address instanceof InetSocketAddress inet && inet.getPort() != 0
        ? new HostPort(NetUtil.toAddressString(inet.getAddress()), inet.getPort()).toString()
        : "";
  }

  /** A line in the format of CLIENT LIST. */
  String toLine(String master, Map<Backend, Map<String, String>> idsByAddress) {
    return "master=%s addr=%s server=%s via=%s id=%s"
        .formatted(
            master,
            address,
            server.map(backend -> text(backend.socket())).orElse(""),
            via,
            server.map(idsByAddress::get).map(ids -> ids.get(via)).orElse(""));
  }
}
