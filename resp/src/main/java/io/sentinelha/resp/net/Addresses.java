package io.sentinelha.resp.net;

import java.io.EOFException;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Chooses among the addresses of a host name. Lookups and connections block. */
public final class Addresses {

  /** The JDK's own loopback address is that of IPv6 when it follows the system's order. */
  @SuppressWarnings("AddressSelection") // A literal has only one address.
  public static final InetAddress LOOPBACK = new InetSocketAddress("127.0.0.1", 0).getAddress();

  /** How long an address is tried alone before the next one is tried too, as in RFC 8305. */
  public static final int HEAD_START_MILLIS = 250;

  /** A forwarder without a server behind it has closed the connection by then. */
  private static final int SETTLE_MILLIS = 50;

  private Addresses() {}

  /** The address of a name for a local socket. As in Redis, that is IPv4 if the name has both. */
  public static InetAddress local(String host) throws UnknownHostException {
    return ipv4First(List.of(InetAddress.getAllByName(host))).get(0);
  }

  /** The same with a port; unresolved if the name is unknown. */
  public static InetSocketAddress local(String host, int port) {
    try {
      return new InetSocketAddress(local(host), port);
    } catch (UnknownHostException e) {
      return InetSocketAddress.createUnresolved(host, port);
    }
  }

  /**
   * A name's addresses in the system's order, for a process that others know by the source address
   * of its connections. If it does not listen on IPv6, IPv4 therefore comes first. Loopback
   * addresses come last, because they are of no use to other machines.
   *
   * @param bind the entries of its {@code bind} directive; empty for all addresses
   */
  public static List<InetAddress> of(String host, List<String> bind) throws UnknownHostException {
    return inOrder(List.of(InetAddress.getAllByName(host)), bind);
  }

  static List<InetAddress> inOrder(List<InetAddress> all, List<String> bind) {
    boolean listensOnIpv6 =
        bind.isEmpty() || bind.stream().anyMatch(at -> at.contains(":") && !at.matches("-?::1"));
    return (listensOnIpv6 ? all : ipv4First(all))
        .stream().sorted(Comparator.comparing(InetAddress::isLoopbackAddress)).toList();
  }

  /**
   * A master's addresses for a bundled replica. Its source address is its name in the group, and it
   * saves none. So IPv4 comes first, unless the replica does not listen there.
   */
  public static List<InetAddress> ofMaster(String host, List<String> bind)
      throws UnknownHostException {
    List<InetAddress> all = List.of(InetAddress.getAllByName(host));
    boolean listensOnIpv4 =
        bind.isEmpty()
            || bind.stream().anyMatch(at -> !at.contains(":") && !at.matches("-?127\\..*"));
    return listensOnIpv4 ? ipv4First(all) : of(host, bind);
  }

  /** Those that a socket with this local address can reach, unless that leaves none. */
  public static List<InetAddress> reachableFrom(InetAddress source, List<InetAddress> all) {
    List<InetAddress> usable =
        all.stream()
            .filter(at -> (at instanceof Inet4Address) == (source instanceof Inet4Address))
            .toList();
    return usable.isEmpty() ? all : usable;
  }

  private static List<InetAddress> ipv4First(List<InetAddress> all) {
    return all.stream().sorted(Comparator.comparing(at -> !(at instanceof Inet4Address))).toList();
  }

  /**
   * Connects to the first address that accepts. If none does, the first one's failure is thrown.
   *
   * @param millis the timeout for each address
   */
  public static Socket connect(List<InetAddress> addresses, int port, int millis)
      throws IOException {
    return addresses.size() == 1
        ? open(new Socket(Proxy.NO_PROXY), new InetSocketAddress(addresses.get(0), port), millis)
        : race(addresses, port, millis, false);
  }

  /** The first address that accepts a connection and does not close it at once; empty if none. */
  public static Optional<InetAddress> accepting(List<InetAddress> addresses, int port, int millis) {
    try (Socket socket = race(addresses, port, millis, true)) {
      return Optional.of(socket.getInetAddress());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * For a caller that connects by other means: the host's only address, or the first one that
   * accepts, or else the first one.
   */
  public static InetSocketAddress choose(String host, int port, int millis)
      throws UnknownHostException {
    List<InetAddress> all = List.of(InetAddress.getAllByName(host));
    InetSocketAddress first = new InetSocketAddress(all.get(0), port);
    return all.size() == 1
        ? first
        : accepting(all, port, millis).map(at -> new InetSocketAddress(at, port)).orElse(first);
  }

  private static Socket race(List<InetAddress> addresses, int port, int millis, boolean isProbe)
      throws IOException {
    CompletableFuture<Socket> winner = new CompletableFuture<>();
    List<Socket> sockets = new ArrayList<>();
    List<CompletableFuture<IOException>> failures = new ArrayList<>();
    for (int i = 0; i < addresses.size() && !winner.isDone(); i++) {
      Socket socket = new Socket(Proxy.NO_PROXY);
      InetSocketAddress target = new InetSocketAddress(addresses.get(i), port);
      CompletableFuture<IOException> failure = new CompletableFuture<>();
      sockets.add(socket);
      failures.add(failure);
      Thread attempt =
          new Thread(
              () -> {
                try {
                  open(socket, target, millis);
                  if (isProbe && isClosedAtOnce(socket)) {
                    socket.close();
                    throw new EOFException(target + " has closed the connection");
                  }
                  winner.complete(socket);
                } catch (IOException e) {
                  failure.complete(e);
                }
              },
              "connect");
      attempt.setDaemon(true);
      attempt.start();
      CompletableFuture.anyOf(winner, failure)
          .completeOnTimeout(false, HEAD_START_MILLIS, TimeUnit.MILLISECONDS)
          .join();
    }
    CompletableFuture.anyOf(
            winner, CompletableFuture.allOf(failures.toArray(CompletableFuture<?>[]::new)))
        .join();
    if (!winner.isDone()) {
      throw failures.get(0).join();
    }
    sockets.remove(winner.join());
    for (Socket loser : sockets) {
      loser.close();
    }
    return winner.join();
  }

  private static boolean isClosedAtOnce(Socket socket) {
    try {
      socket.setSoTimeout(SETTLE_MILLIS);
      return socket.getInputStream().read() < 0;
    } catch (IOException e) {
      return !(e instanceof SocketTimeoutException);
    }
  }

  private static Socket open(Socket socket, InetSocketAddress target, int millis)
      throws IOException {
    try {
      socket.setTcpNoDelay(true);
      socket.connect(target, millis);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }
}
