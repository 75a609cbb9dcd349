package io.sentinelha.group;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Network.Ipam;
import java.util.Random;
import org.testcontainers.containers.Network;

/**
 * A Docker network with fixed addresses, which survive container restarts and are reachable from
 * the host. The prefix is the first three octets.
 */
record Subnet(Network network, String prefix) implements AutoCloseable {

  /** Half of the RFC 2544 benchmarking range, so that no real network is shadowed. */
  private static final String RANGE = "198.18.";

  private static final int SUBNETS = 256;
  private static final int TRIES = 20;

  static Subnet create() {
    Random random = new Random();
    for (int tries = 1; ; tries++) {
      String prefix = RANGE + random.nextInt(SUBNETS);
      try {
        return new Subnet(network(prefix), prefix);
      } catch (DockerException e) {
        if (tries == TRIES) {
          throw e;
        } // The range is in use; try another.
      }
    }
  }

  private static Network network(String prefix) {
    Ipam.Config range = new Ipam.Config().withSubnet(prefix + ".0/24").withGateway(prefix + ".1");
    Network network =
        Network.builder()
            .createNetworkCmdModifier(command ->
                command.withLabels(DockerEngine.labels()).withIpam(new Ipam().withConfig(range)))
            .build();
    network.getId(); // Creates the network.
    return network;
  }

  String address(int host) {
    return prefix + "." + host;
  }

  @Override
  public void close() {
    network.close();
  }
}
