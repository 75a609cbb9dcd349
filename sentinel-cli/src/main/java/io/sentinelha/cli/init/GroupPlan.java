package io.sentinelha.cli.init;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;

/**
 * The choices that all machines of a group share.
 *
 * @param id distinguishes this group's files and authority from those of another of the same name
 * @param plainProxy whether each proxy also has a port without TLS, on loopback
 * @param certificateNames what every certificate names besides its machine
 * @param quorum chosen for the first hosts; it stays, because running supervisors have it
 * @param confirmations how many replicas each write needs; it stays for the same reason
 */
record GroupPlan(
    String id,
    String name,
    Server server,
    Level level,
    boolean tls,
    boolean proxy,
    boolean plainProxy,
    String metricsBind,
    int quorum,
    int confirmations,
    List<Host> hosts,
    List<Host> certificateNames) {

  static final int SERVER_PORT = 6379;
  static final int SUPERVISOR_PORT = 26379;
  static final int PROXY_PORT = 7379;
  static final int PLAIN_PROXY_PORT = 7378;
  static final int LINK_PORT = 7380;

  /** Each machine's server reaches the link through the proxy beside it. */
  static final String LINK_ADDRESS = "127.0.0.1:" + LINK_PORT;

  /** Each has the name of its Debian package's user and of its directory in /etc. */
  enum Server {
    REDIS,
    VALKEY,
    BUNDLED;

    String configDirectory() {
      return this == BUNDLED ? "/etc/sentinel-ha" : "/etc/" + this;
    }

    String configName() {
      return this == BUNDLED ? "server.conf" : this + ".conf";
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The values of {@code write-safety}. */
  enum Level {
    NONE,
    GUARDED,
    LOSSLESS,
    LINEARIZABLE;

    boolean isLossless() {
      return this == LOSSLESS || this == LINEARIZABLE;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  boolean isBundled() {
    return server == Server.BUNDLED;
  }

  /** Redis and Valkey cannot hold a reply back, so their proxies do. */
  boolean proxiesWait() {
    return level.isLossless() && !isBundled();
  }

  GroupPlan with(Level otherLevel, List<Host> otherHosts, List<Host> otherNames) {
    return new GroupPlan(
        id,
        name,
        server,
        otherLevel,
        tls,
        proxy,
        plainProxy,
        metricsBind,
        quorum,
        confirmations,
        otherHosts,
        otherNames);
  }

  /** Those on which a machine serves other machines. */
  List<Integer> ports() {
    return proxy
        ? List.of(SERVER_PORT, SUPERVISOR_PORT, PROXY_PORT)
        : List.of(SERVER_PORT, SUPERVISOR_PORT);
  }

  String supervisors() {
    return hosts.stream().map(host -> host.withPort(SUPERVISOR_PORT)).collect(joining(","));
  }
}
