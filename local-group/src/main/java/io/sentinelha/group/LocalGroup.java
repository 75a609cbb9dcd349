package io.sentinelha.group;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real master with two replicas and its supervisors, for tests. Start one as {@link JvmGroup},
 * {@link ProcessGroup} or {@link ContainerGroup}. A wait that times out throws {@link
 * IllegalStateException} with the reason and the tail of each supervisor's log.
 */
public abstract class LocalGroup<N extends Node> implements AutoCloseable {

  /** The name under which the master is monitored. */
  public static final String NAME = "mymaster";

  public static final int NODES = 3;

  static final int TIMEOUT_MILLIS = 120_000;
  private static final int CONNECT_MILLIS = 500;

  final GroupSettings settings;
  final List<N> servers = new CopyOnWriteArrayList<>();
  final List<N> supervisors = new CopyOnWriteArrayList<>();
  final GroupHealth health = new GroupHealth(this);
  final GroupProxies proxies = new GroupProxies(this);

  LocalGroup(GroupSettings settings) {
    this.settings = settings;
  }

  /** Starts a data node; node 0 is the master of the others. */
  abstract N startServer(int index) throws IOException;

  abstract N startSupervisor(int index) throws IOException;

  final void open(int supervisorCount) throws IOException {
    open(NODES, supervisorCount, () -> true);
  }

  /** Connects the replicas first, so that supervisors find them in the master's first INFO. */
  final void open(int serverCount, int supervisorCount, Await.Condition isPrepared)
      throws IOException {
    try {
      for (int i = 0; i < serverCount; i++) {
        servers.add(startServer(i));
      }
      health.await("the replicas are linked", TIMEOUT_MILLIS, () -> health.check(servers.get(0)));
      health.await("the data nodes are prepared", TIMEOUT_MILLIS, isPrepared);
      for (int i = 0; i < supervisorCount; i++) {
        supervisors.add(startSupervisor(i));
      }
      awaitHealthy(servers.get(0));
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  public final List<N> servers() {
    return List.copyOf(servers);
  }

  public final List<N> supervisors() {
    return List.copyOf(supervisors);
  }

  public final Optional<GroupSettings.Secrets> secrets() {
    return settings.secrets();
  }

  /** Opens an authenticated connection to a node. */
  public final RespClient connect(Node node) throws IOException {
    Optional<String> password =
        secrets()
            .map(s -> supervisors.stream().anyMatch(node::equals) ? s.supervisor() : s.server());
    return RespClient.open(node.host(), node.port(), CONNECT_MILLIS, password);
  }

  /**
   * Starts a proxy in this JVM, and waits until it would take part in a switchover. It stops with
   * the group, but is not one of its {@link #nodes}.
   *
   * @param options as for {@code sentinel proxy}, such as {@code "--wait-replicas", "1"}
   */
  public final Node startProxy(String... options) throws IOException {
    return proxies.startInJvm(List.of(options));
  }

  /** Returns {@code redis://host:port} of the current master. */
  public final URI masterUri() {
    return URI.create("redis://" + address(master()));
  }

  /** Returns a Sentinel URI in Lettuce's format. */
  public final String sentinelUri() {
    return "redis-sentinel://" + String.join(",", sentinelAddresses()) + "#" + NAME;
  }

  /** {@code host:port} of each supervisor. */
  public final List<String> sentinelAddresses() {
    return supervisors.stream().map(LocalGroup::address).toList();
  }

  private static String address(Node node) {
    return node.host() + ":" + node.port();
  }

  /** Waits until a majority of the supervisors report the same master, and returns it. */
  public final N master() {
    return awaitMaster("a majority names one master", node -> true);
  }

  /** Waits until a majority reports a different master, and returns it. */
  public final N awaitFailover(N former) {
    return awaitMaster("a master other than " + former.name(), node -> !node.equals(former));
  }

  private N awaitMaster(String what, Predicate<N> isWanted) {
    List<N> found = new ArrayList<>();
    health.await(
        what,
        TIMEOUT_MILLIS,
        () -> reportedByMajority().filter(isWanted).map(found::add).isPresent());
    return found.get(0);
  }

  private Optional<N> reportedByMajority() {
    List<N> named = supervisors.stream().flatMap(this::masterReportedBy).toList();
    return named.stream()
        .filter(n -> 2 * Collections.frequency(named, n) > supervisors.size())
        .findFirst();
  }

  private Stream<N> masterReportedBy(N supervisor) {
    try {
      return Stream.of(masterAt(supervisor));
    } catch (IOException e) {
      return Stream.empty();
    }
  }

  /** Returns the master according to one supervisor. */
  public final N masterAt(Node supervisor) throws IOException {
    try (RespClient client = connect(supervisor)) {
      String named =
          RespClient.elements(client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", NAME)).stream()
              .map(RespClient::text)
              .collect(Collectors.joining(":"));
      return servers.stream()
          .filter(server -> address(server).equals(named))
          .findFirst()
          .orElseThrow(() -> new IOException(named + " is not a data node of this group"));
    }
  }

  /** Kills the master and returns it, without waiting for the failover. */
  public final N killMaster() throws InterruptedException {
    N master = master();
    master.kill();
    return master;
  }

  /** Performs a switchover and returns the new master; throws IOException if it is rejected. */
  public final N switchover() throws IOException {
    N former = master();
    try (RespClient client =
        connect(supervisors.stream().filter(Node::isAlive).findFirst().orElseThrow())) {
      client.send("SENTINEL", "SWITCHOVER", NAME);
      if (client.receive(TIMEOUT_MILLIS) instanceof RespValue.ErrorReply refusal) {
        throw new IOException(refusal.message());
      }
    }
    return awaitFailover(former);
  }

  /** Undoes all faults, restarts stopped nodes, and waits until the group is healthy. */
  public void heal() throws IOException, InterruptedException {
    for (N node : nodes()) {
      if (!node.isAlive()) {
        node.restart();
      }
    }
    health.await(
        "the group is healthy", TIMEOUT_MILLIS, () -> health.check(masterAt(supervisors.get(0))));
  }

  /** Waits until all supervisors see this master and all nodes, and both replicas are connected. */
  public final void awaitHealthy(N master) {
    health.await("the group is healthy", TIMEOUT_MILLIS, () -> health.check(master));
  }

  /** The supervisors, then the data nodes. */
  public final List<N> nodes() {
    return Stream.concat(supervisors.stream(), servers.stream()).toList();
  }

  @Override
  public void close() {
    proxies.close();
    nodes().forEach(Node::close);
  }
}
