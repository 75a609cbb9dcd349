package io.sentinelha.it;

import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Simulates hosts as network namespaces on a bridge. Moving a host to a second bridge partitions it
 * silently. This JVM reaches each host over a separate link that is never cut.
 *
 * <pre>
 * host ──eth0── bridge "together"     this JVM ──eth1── host
 * host ──eth0── bridge "apart"        (one pair per host)
 * </pre>
 */
public final class NamespaceNetwork {

  /** A namespace, its bridge port, and its addresses as seen by this JVM and by other hosts. */
  public record Host(String namespace, String port, String outside, String inside) {}

  private static final String NEEDS =
      "cutting a network between network namespaces needs root and the ip program"
          + " (Debian: apt-get install iproute2)";
  private static final String TOGETHER = "together";
  private static final String APART = "apart";

  private final Random random = new Random();
  private final String id = "sha%04x".formatted(random.nextInt(1 << 16));
  private final String switchNamespace = id + "sw";
  private final List<Host> hosts = new ArrayList<>();
  private int subnet;

  /** Creates the bridges, or throws IllegalStateException that names the missing prerequisite. */
  public void open() throws IOException {
    subnet = freeSubnet();
    try {
      ip("netns", "add", switchNamespace);
      for (String bridge : List.of(TOGETHER, APART)) {
        inSwitch("link", "add", bridge, "type", "bridge");
        inSwitch("link", "set", bridge, "up");
      }
    } catch (IOException e) {
      throw new IllegalStateException(NEEDS + ": " + e.getMessage(), e);
    }
  }

  /** Picks an unused subnet of the RFC 2544 benchmarking range. */
  private int freeSubnet() throws IOException {
    while (true) {
      int drawn = random.nextInt(256);
      InetAddress first = InetAddress.getByName("198.19." + drawn + ".5");
      if (NetworkInterface.getByInetAddress(first) == null) {
        return drawn;
      }
    }
  }

  public Host addHost() throws IOException {
    int number = hosts.size() + 1;
    String namespace = id + "h" + number;
    String port = "p" + number;
    String outer = outer(namespace);
    String inside = "198.18.0." + number;
    int block = 4 * number;
    String near = "198.19." + subnet + "." + (block + 1);
    String far = "198.19." + subnet + "." + (block + 2);
    Host host = new Host(namespace, port, far, inside);
    hosts.add(host);
    ip("netns", "add", namespace);
    in(namespace, "link", "set", "lo", "up");

    connect(host);

    ip("link", "add", outer, "type", "veth", "peer", "name", "eth1", "netns", namespace);
    in(namespace, "address", "add", far + "/30", "dev", "eth1");
    in(namespace, "link", "set", "eth1", "up");
    ip("address", "add", near + "/30", "dev", outer);
    ip("link", "set", outer, "up");
    return host;
  }

  private void connect(Host host) throws IOException {
    ip(
        "link add %s netns %s type veth peer name eth0 netns %s"
            .formatted(host.port, switchNamespace, host.namespace)
            .split(" "));
    in(host.namespace, "address", "add", host.inside + "/24", "dev", "eth0");
    in(host.namespace, "link", "set", "eth0", "up");
    inSwitch("link", "set", host.port, "master", TOGETHER, "up");
  }

  /** Gives a host an IPv6 address on the bridge, and returns it. */
  public String addIpv6(Host host) throws IOException {
    String address = "fd00::" + (hosts.indexOf(host) + 1);
    in(host.namespace, "address", "add", address + "/64", "dev", "eth0", "nodad");
    return address;
  }

  /** This JVM still reaches the host, over its own link. */
  public void removeIpv4(Host host) throws IOException {
    in(host.namespace, "address", "delete", host.inside + "/24", "dev", "eth0");
  }

  private static String outer(String namespace) {
    return namespace + "m";
  }

  /** Partitions the host from all others. */
  public void partition(Host host) throws IOException {
    inSwitch("link", "set", host.port, "master", APART);
  }

  public void heal(Host host) throws IOException {
    inSwitch("link", "set", host.port, "master", TOGETHER);
  }

  /** Starts a server on a host. */
  public ServerProcess start(Host host, List<String> command, Path directory, String name, int port)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of("ip", "netns", "exec", host.namespace));
    arguments.addAll(command);
    return ServerProcess.start(arguments, directory, name, port);
  }

  /** Replaces a host's network interface with one that has the same name and address. */
  public void replaceInterface(Host host) throws IOException {
    inSwitch("link", "delete", host.port);
    connect(host);
  }

  /** Sets a host's link up or down. Unlike a partition, the host notices this at once. */
  public void plug(Host host, boolean in) throws IOException {
    in(host.namespace, "link", "set", "eth0", in ? "up" : "down");
    if (in) {
      in(host.namespace, "route", "replace", "224.0.0.0/4", "dev", "eth0");
    }
  }

  private void inSwitch(String... arguments) throws IOException {
    in(switchNamespace, arguments);
  }

  private void in(String namespace, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of("-n", namespace));
    all.addAll(List.of(arguments));
    ip(all.toArray(String[]::new));
  }

  private void ip(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(List.of(arguments));
    CheckedCommand.run(CheckedCommand.ROOT, command.toArray(String[]::new));
  }

  /** Removes all namespaces and links. Their processes must have exited. */
  public void remove() throws IOException {
    List<String> names = new ArrayList<>(hosts.stream().map(Host::namespace).toList());
    names.add(switchNamespace);
    for (String name : names) {
      // A namespace outlives its deletion while a socket in it has unsent data.
      if (Path.of("/sys/class/net", outer(name)).toFile().exists()) {
        ip("link", "delete", outer(name));
      }
      if (Path.of("/run/netns", name).toFile().exists()) {
        ip("netns", "delete", name);
      }
    }
  }
}
