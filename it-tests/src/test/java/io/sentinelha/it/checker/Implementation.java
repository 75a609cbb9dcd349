package io.sentinelha.it.checker;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The programs under test: how to start and configure a data server and a supervisor. The defaults
 * are those of redis-server under supervisors of Sentinel HA.
 */
sealed interface Implementation {

  default List<String> serverCommand(Path conf) {
    return List.of("redis-server", conf.toString());
  }

  List<String> supervisorCommand(Path conf);

  default List<String> serverDirectives(ConsistencyLevel level) {
    return List.of();
  }

  default List<String> supervisorDirectives(ConsistencyLevel level) {
    return List.of("sentinel write-safety " + NamespaceGroup.NAME + " " + level.configValue());
  }

  /** The SENTINEL subcommand for a planned switchover. */
  default String switchoverSubcommand() {
    return "SWITCHOVER"; // FAILOVER would give up the guarantee that is being checked.
  }

  /** The command of a proxy; empty if the group has none. */
  default List<String> proxyCommand(Path conf) {
    return List.of();
  }

  /** Whether a write that bypasses the proxies may be lost although it succeeded. */
  default boolean onlyProxiesConfirm() {
    return false;
  }

  /** Whether the servers are of different releases. */
  default boolean isMixed() {
    return false;
  }

  /** Any release of Sentinel HA, with its bundled server. */
  record SentinelHa(Path launcher) implements Implementation {

    @Override
    public List<String> serverCommand(Path conf) {
      return List.of(launcher.toAbsolutePath().toString(), "server", conf.toString());
    }

    @Override
    public List<String> supervisorCommand(Path conf) {
      return List.of(launcher.toAbsolutePath().toString(), conf.toString());
    }

    @Override
    public List<String> serverDirectives(ConsistencyLevel level) {
      return level == ConsistencyLevel.LINEARIZABLE
          ? List.of("sync-replicas 1", "sync-reads yes")
          : List.of("sync-replicas 1");
    }
  }

  /** Supervisors of Sentinel HA with redis-server, at this write-safety whatever the level. */
  record SupervisedRedis(Path launcher, String writeSafety) implements Implementation {
    @Override
    public List<String> supervisorCommand(Path conf) {
      return new SentinelHa(launcher).supervisorCommand(conf);
    }

    @Override
    public List<String> supervisorDirectives(ConsistencyLevel level) {
      return List.of("sentinel write-safety " + NamespaceGroup.NAME + " " + writeSafety);
    }
  }

  /**
   * redis-server behind proxies that wait for replicas, as the durability page sets it up.
   *
   * @param newerServer the program of the fifth server, if that has been upgraded
   * @param directives further lines of every server's configuration
   */
  record ProxiedRedis(
      Path launcher,
      String server,
      Optional<String> newerServer,
      String writeSafety,
      int confirmations,
      List<String> directives)
      implements Implementation {

    ProxiedRedis(Path launcher) {
      this(launcher, "redis-server", Optional.empty(), "lossless", 1, List.of());
    }

    @Override
    public List<String> serverCommand(Path conf) {
      // The others could not load its snapshot, so it must not become the master.
      return newerServer
          .filter(any -> conf.endsWith("server4.conf"))
          .map(newer -> List.of(newer, conf.toString(), "--replica-priority", "0"))
          .orElse(List.of(server, conf.toString()));
    }

    @Override
    public boolean isMixed() {
      return newerServer.isPresent();
    }

    @Override
    public List<String> supervisorDirectives(ConsistencyLevel level) {
      List<String> lines =
          new ArrayList<>(new SupervisedRedis(launcher, writeSafety).supervisorDirectives(level));
      if (confirmations > 1) {
        lines.add("sentinel min-replicas-to-write " + NamespaceGroup.NAME + " " + confirmations);
      }
      return lines;
    }

    @Override
    public List<String> supervisorCommand(Path conf) {
      return new SentinelHa(launcher).supervisorCommand(conf);
    }

    @Override
    public List<String> proxyCommand(Path conf) {
      return List.of(
          launcher.toAbsolutePath().toString(),
          "proxy",
          conf.toString(),
          "--wait-replicas",
          Integer.toString(confirmations));
    }

    @Override
    public boolean onlyProxiesConfirm() {
      return true;
    }

    @Override
    public List<String> serverDirectives(ConsistencyLevel level) {
      return Stream.concat(Stream.of("appendfsync always"), directives.stream()).toList();
    }
  }

  /** A group behind the proxies of another release, because its own may have none. */
  record BehindProxies(Implementation group, Path launcher) implements Implementation {
    @Override
    public List<String> proxyCommand(Path conf) {
      return onlyProxiesConfirm()
          ? new ProxiedRedis(launcher).proxyCommand(conf)
          : List.of(launcher.toAbsolutePath().toString(), "proxy", conf.toString());
    }

    @Override
    public List<String> serverCommand(Path conf) {
      return group.serverCommand(conf);
    }

    @Override
    public List<String> supervisorCommand(Path conf) {
      return group.supervisorCommand(conf);
    }

    @Override
    public List<String> serverDirectives(ConsistencyLevel level) {
      return group.serverDirectives(level);
    }

    @Override
    public List<String> supervisorDirectives(ConsistencyLevel level) {
      return group.supervisorDirectives(level);
    }

    @Override
    public String switchoverSubcommand() {
      return group.switchoverSubcommand();
    }

    @Override
    public boolean onlyProxiesConfirm() {
      return group.onlyProxiesConfirm();
    }
  }

  /** redis-server and redis-sentinel, which have no setting for either level. */
  record StockRedis() implements Implementation {

    @Override
    public List<String> supervisorCommand(Path conf) {
      return List.of("redis-server", conf.toString(), "--sentinel");
    }

    @Override
    public List<String> supervisorDirectives(ConsistencyLevel level) {
      return List.of();
    }

    @Override
    public String switchoverSubcommand() {
      return "FAILOVER";
    }
  }
}
