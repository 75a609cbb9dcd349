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
final class Station implements AutoCloseable {

  static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The usual limits, with attempts in quick succession. */
  static final Limits QUICK =
      new Limits(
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
      Limits limits,
      Optional<TlsFiles> tls,
      Optional<Routes.Finder> finder) {

    Plan cluster(String other) {
      return new Plan(name, other, secret, ports, limits, tls, finder);
    }

    Plan secret(String other) {
      return new Plan(name, cluster, other, ports, limits, tls, finder);
    }

    Plan ports(BusPorts other) {
      return new Plan(name, cluster, secret, other, limits, tls, finder);
    }

    Plan limits(Limits other) {
      return new Plan(name, cluster, secret, ports, other, tls, finder);
    }

    Plan tls(TlsFiles files) {
      return new Plan(name, cluster, secret, ports, limits, Optional.of(files), finder);
    }

    Plan finder(Routes.Finder other) {
      return new Plan(name, cluster, secret, ports, limits, tls, Optional.of(other));
    }

    /** Begins to listen. */
    Station start() throws IOException {
      Station station = new Station(this);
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

  final List<String> heard = new CopyOnWriteArrayList<>();
  final List<String> unreachable = new CopyOnWriteArrayList<>();
  final Bus bus;
  private final NodeName name;

  private Station(Plan plan) {
    this.name = plan.name();
    this.bus =
        new Bus(
            plan.settings(),
            List.of(plan.name().host()),
            plan.tls(),
            new Bus.Owner() {
              @Override
              public void heard(NodeName from, byte[] message) {
                heard.add(from.name() + ": " + new String(message, StandardCharsets.UTF_8));
              }

              @Override
              public void unreachable(NodeName node, String why) {
                unreachable.add(why);
              }
            },
            plan.limits(),
            plan.finder().orElse(new Places(plan.ports(), plan.limits().greeting())));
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

  void tell(Station other, String message) {
    tell(other.name, message);
  }

  void tell(NodeName other, String message) {
    bus.send(other, message.getBytes(StandardCharsets.UTF_8));
  }

  void awaitHeard(String... messages) {
    await().atMost(PATIENCE).until(() -> heard.containsAll(List.of(messages)));
  }

  /** The first reason why a node could not be reached. */
  String awaitReason() {
    await().atMost(PATIENCE).until(() -> !unreachable.isEmpty());
    return unreachable.get(0);
  }

  @Override
  public void close() {
    bus.close();
  }
}
