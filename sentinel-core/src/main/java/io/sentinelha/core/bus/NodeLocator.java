package io.sentinelha.core.bus;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;

/**
 * Finds the bus addresses of a node: the host by the system resolver, the port from the node's name
 * or from its host's port mapper. The calls block.
 *
 * @param limit the timeout of one request to a port mapper
 */
record NodeLocator(BusPorts ports, Duration limit) implements AsyncNodeLocator.Finder {

  /** Whether the node's port comes from a port mapper. */
  static boolean isMapped(BusPorts ports, NodeName node) {
    return ports.mode() == BusPorts.Mode.MAPPER && node.port() == 0;
  }

  @Override
  public List<BusAddress> find(NodeName node) throws IOException {
    boolean isMapped = isMapped(ports, node);
    int port = isMapped ? ports.mapper() : port(ports, node);
    InetAddress[] addresses;
    try {
      addresses = InetAddress.getAllByName(node.host());
    } catch (UnknownHostException e) {
      throw new IOException(
          "%s:%s: cannot resolve the host name: check the host in %s, and this machine's DNS"
              .formatted(node.host(), port, node),
          e);
    }
    return isMapped
        ? List.of(ask(node, addresses))
        : Arrays.stream(addresses).map(address -> new BusAddress(node, address, port)).toList();
  }

  /** The port given in the name or derived from it; fails if that is above 65535. */
  static int port(BusPorts ports, NodeName node) throws IOException {
    return ports
        .computed(node)
        .orElseThrow(() ->
            new IOException(
                "%s: %s plus the number at the end of %s is above the highest port, 65535"
                        .formatted(node, ports.base(), node.name())
                    + ": use a smaller number, or give a port as in "
                    + new NodeName(node.name(), node.host(), ports.base())));
  }

  private BusAddress ask(NodeName node, InetAddress... addresses) throws IOException {
    IOException first = null;
    for (InetAddress address : addresses) {
      BusAddress mapper = new BusAddress(node, address, ports.mapper());
      try {
        OptionalInt port =
            EpmdClient.port(new InetSocketAddress(address, mapper.port()), node.name(), limit);
        if (port.isPresent()) {
          return new BusAddress(node, address, port.getAsInt());
        }
        throw new IOException(
            "the port mapper at %s does not know %s".formatted(mapper, node.name())
                + ": start the supervisor there, with the same cluster.port-mode");
      } catch (ConnectException e) {
        first = first == null ? unanswered(mapper, "refuses connections", e) : first;
      } catch (SocketTimeoutException | SocketException e) {
        first = first == null ? unanswered(mapper, "does not answer", e) : first;
      }
    }
    throw first == null ? new IOException(node + " has no address") : first;
  }

  private static IOException unanswered(BusAddress mapper, String what, IOException cause) {
    return new IOException(
        "the port mapper at %s %s: start the supervisor there, and check the firewall"
            .formatted(mapper, what),
        cause);
  }
}
