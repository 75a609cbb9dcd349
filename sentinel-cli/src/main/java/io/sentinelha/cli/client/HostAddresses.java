package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.IpLiteral;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;

/** What host names and addresses mean on the machine where the command runs. */
public final class HostAddresses {

  private HostAddresses() {}

  /** Whether both name one host, by the same text or by a common address. */
  public static boolean areSame(String host, String other) {
    return host.equalsIgnoreCase(other) || !Collections.disjoint(resolve(host), resolve(other));
  }

  /**
   * Whether an address that a supervisor reports is on the loopback of another machine. A
   * connection from here would reach a different process, or none.
   *
   * @param supervisor the HOST:PORT at which that supervisor was reached
   */
  public static boolean isRemoteLoopback(Endpoint reported, String supervisor) {
    return IpLiteral.isLoopback(reported.host()) && isRemote(supervisor);
  }

  /** Whether HOST:PORT is on another machine. A Unix socket is on this one. */
  static boolean isRemote(String address) {
    return Endpoint.parse(address)
        .filter(at -> resolve(at.host()).stream().noneMatch(HostAddresses::isLocal))
        .isPresent();
  }

  private static boolean isLocal(InetAddress address) {
    try {
      return address.isLoopbackAddress()
          || address.isAnyLocalAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return false;
    }
  }

  private static List<InetAddress> resolve(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }
}
