package io.sentinelha.group;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ContainerNetwork.Ipam;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** A data node or supervisor in a container with a fixed address, with methods to inject faults. */
public final class ContainerNode implements Node {

  private static final int CONNECT_MILLIS = 500;
  private static final int STOP_TIMEOUT_MILLIS = 20_000;

  public final String name;
  public final String address;
  public final int port;
  private final GenericContainer<?> container;
  private final String networkImage;
  private final Subnet subnet;
  private boolean isPaused;
  private boolean isUnplugged;

  /** A sidecar in the same network namespace that runs iptables; started on first use. */
  private Optional<GenericContainer<?>> rules = Optional.empty();

  ContainerNode(String name, String networkImage, String image, Subnet subnet, int host, int port) {
    this.name = name;
    this.address = subnet.address(host);
    this.port = port;
    this.networkImage = networkImage;
    this.subnet = subnet;
    this.container =
        labelled(image)
            .withNetwork(subnet.network())
            .withNetworkAliases(name, name + ".group")
            .withCreateContainerCmdModifier(command -> command.withIpv4Address(address));
  }

  private static GenericContainer<?> labelled(String image) {
    GenericContainer<?> made = new GenericContainer<>(DockerImageName.parse(image));
    made.withLabels(DockerEngine.labels());
    return made;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String host() {
    return address;
  }

  @Override
  public int port() {
    return port;
  }

  @Override
  public boolean isAlive() {
    return container.isRunning();
  }

  public GenericContainer<?> container() {
    return container;
  }

  public RespClient connect() throws IOException {
    return new RespClient(address, port, CONNECT_MILLIS);
  }

  public Map<String, String> replication() throws IOException {
    try (RespClient client = connect()) {
      return RespClient.info(client.call("INFO", "replication"));
    }
  }

  public boolean isMaster() throws IOException {
    return "master".equals(replication().get("role"));
  }

  public boolean isFollowing(ContainerNode master) throws IOException {
    Map<String, String> info = replication();
    return "slave".equals(info.get("role"))
        && master.address.equals(info.get("master_host"))
        && "up".equals(info.get("master_link_status"));
  }

  @Override
  public String output() {
    return container.getLogs();
  }

  @Override
  public void kill() {
    docker().killContainerCmd(id()).exec();
    awaitEnd();
  }

  /** Sends SIGTERM and waits for the container to stop. */
  public void terminate() {
    docker().stopContainerCmd(id()).withTimeout(STOP_TIMEOUT_MILLIS / 1_000).exec();
  }

  /** Waits until the container has stopped. */
  public void awaitEnd() {
    Await.until(name + " has ended", STOP_TIMEOUT_MILLIS, () -> !container.isRunning());
  }

  @Override
  public void restart() {
    // The restarted container has a new network namespace, without the old rules.
    rules.ifPresent(GenericContainer::stop);
    rules = Optional.empty();
    isPaused = false;
    docker().startContainerCmd(id()).exec();
  }

  /** Freezes all its processes; connections stay open. */
  public void pause() {
    isPaused = true;
    docker().pauseContainerCmd(id()).exec();
  }

  public void unpause() {
    isPaused = false;
    docker().unpauseContainerCmd(id()).exec();
  }

  /** Disconnects the container from the network. */
  public void unplug() {
    isUnplugged = true;
    docker()
        .disconnectFromNetworkCmd()
        .withContainerId(id())
        .withNetworkId(subnet.network().getId())
        .exec();
  }

  /** Reconnects the container with the same address. */
  public void plug() {
    isUnplugged = false;
    Ipam fixed = new Ipam().withIpv4Address(address);
    docker()
        .connectToNetworkCmd()
        .withContainerId(id())
        .withNetworkId(subnet.network().getId())
        .withContainerNetwork(new ContainerNetwork().withIpamConfig(fixed))
        .exec();
  }

  /** Drops all packets from and to the given nodes. Other traffic is unaffected. */
  public void cutFrom(ContainerNode... others) throws IOException, InterruptedException {
    rule("-I INPUT -s " + addresses(others) + " -j DROP");
    rule("-I OUTPUT -d " + addresses(others) + " -j DROP");
  }

  /** Creates a one-way partition: this node cannot connect to the others, but they can to it. */
  public void blockCallsTo(ContainerNode... others) throws IOException, InterruptedException {
    for (ContainerNode other : others) {
      rule("-I OUTPUT -d " + other.address + " -p tcp --dport " + other.port + " -j DROP");
    }
  }

  /** Drops packets from other nodes at random. */
  public void losePacketsFrom(double share, ContainerNode... others)
      throws IOException, InterruptedException {
    String randomly = " -m statistic --mode random --probability " + share;
    rule("-I INPUT -s " + addresses(others) + randomly + " -j DROP");
  }

  /** Undoes a pause and all network faults. */
  public void heal() throws IOException, InterruptedException {
    if (isPaused && isAlive()) {
      unpause();
    }
    if (isUnplugged) {
      plug();
    }
    if (rules.isPresent()) {
      rule("-F");
    }
  }

  private static String addresses(ContainerNode... nodes) {
    return Arrays.stream(nodes).map(node -> node.address).collect(Collectors.joining(","));
  }

  private void rule(String arguments) throws IOException, InterruptedException {
    String[] command = ("iptables -w " + arguments).split(" ");
    ExecResult result = rules().execInContainer(command);
    if (result.getExitCode() != 0) {
      throw new IOException(String.join(" ", command) + ": " + result);
    }
  }

  private GenericContainer<?> rules() {
    if (rules.isEmpty()) {
      GenericContainer<?> made = labelled(networkImage);
      made.withNetworkMode("container:" + id());
      made.withCreateContainerCmdModifier(
          command -> command.getHostConfig().withCapAdd(Capability.NET_ADMIN));
      made.withCommand("sleep", "infinity");
      made.start();
      rules = Optional.of(made);
    }
    return rules.get();
  }

  private String id() {
    return container.getContainerId();
  }

  private static DockerClient docker() {
    return DockerEngine.client();
  }

  @Override
  public void close() {
    rules.ifPresent(GenericContainer::stop);
    container.stop();
  }
}
