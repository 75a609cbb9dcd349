package io.sentinelha.group;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ContainerNetwork.Ipam;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/** A server in a container of its own, with an address that stays, and what can befall it. */
public final class ContainerNode implements Node {

  private static final int CONNECT_MILLIS = 500;
  private static final int END_MILLIS = 20_000;

  /** The file belongs to root, and supervisors, which are somebody else, write into theirs. */
  private static final int WRITABLE = 0666;

  public final String name;
  public final String address;
  public final int port;
  private final GenericContainer<?> container;
  private final String networkImage;
  private final Subnet subnet;
  private boolean isPaused;
  private boolean isUnplugged;

  /** Shares the network stack, to change its rules; made when it is first needed. */
  private Optional<GenericContainer<?>> rules = Optional.empty();

  /** A server that is not started yet. */
  ContainerNode(
      String name,
      String networkImage,
      String image,
      Subnet subnet,
      int host,
      int port,
      Conf conf) {
    this.name = name;
    this.address = subnet.address(host);
    this.port = port;
    this.networkImage = networkImage;
    this.subnet = subnet;
    this.container =
        labelled(image)
            .withNetwork(subnet.network())
            .withNetworkAliases(name, name + ".group")
            .withCopyToContainer(Transferable.of(conf.text(), WRITABLE), conf.file())
            .withCommand(conf.command().toArray(String[]::new))
            .withCreateContainerCmdModifier(command -> command.withIpv4Address(address));
  }

  /** A configuration, where it is put, and the command that reads it. */
  record Conf(String file, String text, List<String> command) {}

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

  public boolean isPrimary() throws IOException {
    return "master".equals(replication().get("role"));
  }

  public boolean isFollowing(ContainerNode primary) throws IOException {
    Map<String, String> info = replication();
    return "slave".equals(info.get("role"))
        && primary.address.equals(info.get("master_host"))
        && "up".equals(info.get("master_link_status"));
  }

  /** Everything that it printed so far. */
  @Override
  public String output() {
    return container.getLogs();
  }

  /** SIGKILL. */
  @Override
  public void kill() {
    docker().killContainerCmd(id()).exec();
    awaitEnd();
  }

  /** SIGTERM, and waits for the end. */
  public void terminate() {
    docker().stopContainerCmd(id()).withTimeout(END_MILLIS / 1_000).exec();
  }

  /** Waits until its process has ended, whoever ended it. */
  public void awaitEnd() {
    Await.until(name + " has ended", END_MILLIS, () -> !container.isRunning());
  }

  /** Starts it again after its end. */
  @Override
  public void restart() {
    // Its new life has a new network stack, without rules.
    rules.ifPresent(GenericContainer::stop);
    rules = Optional.empty();
    isPaused = false;
    docker().startContainerCmd(id()).exec();
  }

  /** Nothing of it runs, and all its connections stay open. */
  public void pause() {
    isPaused = true;
    docker().pauseContainerCmd(id()).exec();
  }

  public void unpause() {
    isPaused = false;
    docker().unpauseContainerCmd(id()).exec();
  }

  /** Pulls the cable out. */
  public void unplug() {
    isUnplugged = true;
    docker()
        .disconnectFromNetworkCmd()
        .withContainerId(id())
        .withNetworkId(subnet.network().getId())
        .exec();
  }

  /** Puts the cable back; the address is the same. */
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

  /** Drops all packets from and to other nodes; whoever else talks to this one still can. */
  public void cutFrom(ContainerNode... others) throws IOException, InterruptedException {
    rule("-I", "INPUT", "-s", addresses(others), "-j", "DROP");
    rule("-I", "OUTPUT", "-d", addresses(others), "-j", "DROP");
  }

  /** A one-way partition: it cannot call these nodes, but they can call it. */
  public void blockCallsTo(ContainerNode... others) throws IOException, InterruptedException {
    for (ContainerNode other : others) {
      rule(
          "-I",
          "OUTPUT",
          "-d",
          other.address,
          "-p",
          "tcp",
          "--dport",
          Integer.toString(other.port),
          "-j",
          "DROP");
    }
  }

  /** Drops packets from other nodes at random. */
  public void losePacketsFrom(double share, ContainerNode... others)
      throws IOException, InterruptedException {
    rule(
        "-I",
        "INPUT",
        "-s",
        addresses(others),
        "-m",
        "statistic",
        "--mode",
        "random",
        "--probability",
        Double.toString(share),
        "-j",
        "DROP");
  }

  /** Undoes a pause and every fault of its network. */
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

  private void rule(String... words) throws IOException, InterruptedException {
    String[] command = new String[words.length + 2];
    command[0] = "iptables";
    command[1] = "-w";
    System.arraycopy(words, 0, command, 2, words.length);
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
