package io.sentinelha.core.bus;

import static org.awaitility.Awaitility.await;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.cluster.Secret;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.resp.net.TlsFiles;
import io.sentinelha.testkit.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A bus node for tests, with the messages that it has received. */
final class BusTestNode implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The usual limits, with attempts in quick succession. */
  static final BusLimits QUICK =
      new BusLimits(
          Duration.ofSeconds(5),
          Duration.ofMillis(100),
          50,
          Duration.ofMillis(10),
          Duration.ofMillis(50),
          64,
          1 << 25);

  /** How a node is set up; each method gives a copy that differs. */
  record Plan(
      NodeName name,
      String cluster,
      String secret,
      BusPorts ports,
      BusLimits limits,
      Optional<TlsFiles> tls,
      Optional<AsyncNodeLocator.Finder> finder) {

    Plan cluster(String other) {
      return new Plan(name, other, secret, ports, limits, tls, finder);
    }

    Plan secret(String other) {
      return new Plan(name, cluster, other, ports, limits, tls, finder);
    }

    Plan ports(BusPorts other) {
      return new Plan(name, cluster, secret, other, limits, tls, finder);
    }

    Plan limits(BusLimits other) {
      return new Plan(name, cluster, secret, ports, other, tls, finder);
    }

    Plan tls(TlsFiles files) {
      return new Plan(name, cluster, secret, ports, limits, Optional.of(files), finder);
    }

    Plan finder(AsyncNodeLocator.Finder other) {
      return new Plan(name, cluster, secret, ports, limits, tls, Optional.of(other));
    }

    /** Begins to listen. */
    BusTestNode start() throws IOException {
      BusTestNode station = new BusTestNode(this);
      try {
        station.bus.open();
        return station;
      } catch (IOException e) {
        station.close();
        throw e;
      }
    }

    ClusterSettings settings() {
      return new ClusterSettings(
          name,
          cluster,
          new Secret(secret),
          ports,
          new Discovery.Manual(),
          Duration.ofSeconds(5),
          1,
          1,
          Duration.ZERO,
          Duration.ZERO,
          3);
    }
  }

  final List<String> received = new CopyOnWriteArrayList<>();
  final List<String> unreachable = new CopyOnWriteArrayList<>();
  final ClusterBus bus;
  private final NodeName name;

  private BusTestNode(Plan plan) {
    this.name = plan.name();
    this.bus =
        new ClusterBus(
            plan.settings(),
            List.of(plan.name().host()),
            plan.tls(),
            new ClusterBus.Owner() {
              @Override
              public void onMessage(NodeName from, byte[] message) {
                received.add(from.name() + ": " + new String(message, StandardCharsets.UTF_8));
              }

              @Override
              public void unreachable(NodeName node, String why) {
                unreachable.add(why);
              }
            },
            plan.limits(),
            plan.finder().orElse(new NodeLocator(plan.ports(), plan.limits().handshake())));
  }

  /** A node at a free port that its name says. */
  static Plan named(String name) {
    return at(name, "127.0.0.1");
  }

  static Plan at(String name, String host) {
    return new Plan(
        new NodeName(name, host, FreePorts.next()),
        "orders",
        "sesame",
        BusPorts.DEFAULT,
        QUICK,
        Optional.empty(),
        Optional.empty());
  }

  NodeName name() {
    return name;
  }

  void send(BusTestNode other, String message) {
    send(other.name, message);
  }

  void send(NodeName other, String message) {
    bus.send(other, message.getBytes(StandardCharsets.UTF_8));
  }

  void awaitReceived(String... messages) {
    await().atMost(TIMEOUT).until(() -> received.containsAll(List.of(messages)));
  }

  /** The first reason why a node could not be reached. */
  String awaitReason() {
    await().atMost(TIMEOUT).until(() -> !unreachable.isEmpty());
    return unreachable.get(0);
  }

  @Override
  public void close() {
    bus.close();
  }
}
