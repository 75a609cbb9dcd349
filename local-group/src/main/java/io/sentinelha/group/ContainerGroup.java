package io.sentinelha.group;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.testcontainers.images.builder.Transferable;

/**
 * A test group with one Docker container per node, which allows network faults. The test must reach
 * container addresses directly, as on Linux with a local Docker engine.
 */
public final class ContainerGroup extends LocalGroup<ContainerNode> {

  /** With this supervisor directive, the group uses host names instead of IP addresses. */
  public static final String BY_NAME = "sentinel resolve-hostnames yes";

  private static final int SERVER_PORT = 6379;
  private static final int SUPERVISOR_PORT = 26379;
  private static final int FIRST_SERVER = 11;
  private static final int FIRST_SUPERVISOR = 21;

  /** The file is owned by root, but the supervisor runs as another user and must write it. */
  private static final int WRITABLE = 0666;

  /**
   * The container images.
   *
   * @param supervisor a Sentinel HA image
   * @param server the same image for the bundled server, or one with redis-server
   * @param network any image with iptables and sleep, used to inject network faults
   */
  public record Images(String supervisor, String server, String network) {}

  private final Subnet subnet = Subnet.create();
  private final Images images;
  private final Consumer<ContainerNode> beforeStart;

  private ContainerGroup(
      Images images, GroupSettings settings, Consumer<ContainerNode> beforeStart) {
    super(settings);
    this.images = images;
    this.beforeStart = beforeStart;
  }

  /** Returns when the group is healthy. */
  public static ContainerGroup start(Images images, GroupSettings settings) throws IOException {
    return start(images, settings, node -> {});
  }

  /** Starts a group; the callback can add mounts, limits or variables to each container. */
  public static ContainerGroup start(
      Images images, GroupSettings settings, Consumer<ContainerNode> beforeStart)
      throws IOException {
    DockerEngine.removeLeftovers();
    ContainerGroup group = new ContainerGroup(images, settings, beforeStart);
    group.open(NODES);
    return group;
  }

  @Override
  ContainerNode startServer(int index) {
    return server(index, FIRST_SERVER + index);
  }

  @Override
  ContainerNode startSupervisor(int index) {
    return supervisor(index, FIRST_SUPERVISOR + index);
  }

  /**
   * Partitions these nodes from the rest until {@link #heal}. The test still reaches both sides.
   */
  public void partition(ContainerNode... side) throws IOException, InterruptedException {
    ContainerNode[] others =
        nodes().stream()
            .filter(node -> !List.of(side).contains(node))
            .toArray(ContainerNode[]::new);
    for (ContainerNode node : side) {
      node.cutFrom(others);
    }
  }

  @Override
  public void heal() throws IOException, InterruptedException {
    for (ContainerNode node : nodes()) {
      node.heal();
    }
    super.heal();
  }

  /** Replaces a node with an empty one that has the same name and a different address. */
  public ContainerNode replace(ContainerNode old) {
    old.close();
    boolean isServer = servers.contains(old);
    List<ContainerNode> kind = isServer ? servers : supervisors;
    int index = kind.indexOf(old);
    kind.set(
        index,
        isServer
            ? server(index, FIRST_SERVER + NODES + index)
            : supervisor(index, FIRST_SUPERVISOR + NODES + index));
    return kind.get(index);
  }

  private boolean isByName() {
    return settings.supervisorLines().contains(BY_NAME);
  }

  private ContainerNode server(int index, int host) {
    List<String> lines = new ArrayList<>(List.of("dir /data", "bind 0.0.0.0", "protected-mode no"));
    lines.addAll(settings.server(index, subnet.address(FIRST_SERVER) + " " + SERVER_PORT));
    if (isByName()) {
      lines.add("replica-announce-ip redis" + index);
    }
    String program = images.server.equals(images.supervisor) ? "server" : "redis-server";
    var node =
        new ContainerNode(
            "redis" + index, images.network, images.server, subnet, host, SERVER_PORT);
    return launch(node, program, "/data/redis.conf", lines);
  }

  private ContainerNode supervisor(int index, int host) {
    String master = (isByName() ? "redis0" : subnet.address(FIRST_SERVER)) + " " + SERVER_PORT;
    var node =
        new ContainerNode(
            "supervisor" + index, images.network, images.supervisor, subnet, host, SUPERVISOR_PORT);
    return launch(node, "run", "/data/sentinel.conf", settings.supervisor(index, master));
  }

  private ContainerNode launch(
      ContainerNode node, String program, String file, List<String> lines) {
    Transferable content = Transferable.of(String.join("\n", lines) + "\n", WRITABLE);
    node.container().withCopyToContainer(content, file).withCommand(program, file);
    beforeStart.accept(node);
    node.container().start();
    return node;
  }

  /** Waits until the given supervisors agree on a new master, and returns it. */
  public ContainerNode awaitOtherPrimary(ContainerNode old, int millis, ContainerNode... asked) {
    Await.until(
        "a master other than " + old.name,
        millis,
        () -> {
          ContainerNode first = masterAt(asked[0]);
          boolean agreed = !first.equals(old);
          for (ContainerNode supervisor : asked) {
            agreed &= masterAt(supervisor).equals(first);
          }
          return agreed && first.isMaster();
        });
    try {
      return masterAt(asked[0]);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  public ContainerNode awaitOtherPrimary(ContainerNode old, int millis) {
    return awaitOtherPrimary(old, millis, supervisors.toArray(ContainerNode[]::new));
  }

  @Override
  public void close() {
    proxies.close();
    nodes().parallelStream().forEach(Node::close);
    subnet.close();
  }
}
