package io.sentinelha.it.checker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The options of {@code bin/checker history} that describe a group of stock servers behind proxies.
 */
final class ProxiedOptions {

  @Option(
      names = "--server",
      defaultValue = "redis-server",
      description = "With --proxies: the redis-server or valkey-server, 7.0 or later.")
  String server = "redis-server";

  @Option(
      names = "--directive",
      description =
          "With --proxies: a further line of every server's configuration, such as 'loadmodule FILE'.")
  List<String> directives = new ArrayList<>();

  @Option(
      names = "--machines",
      defaultValue = "3",
      description = "With --proxies: 3, or 5 of which two replicas confirm each write.")
  int machines = NamespaceGroup.SIZE;

  @Option(
      names = "--newer-server",
      description = "With --machines 5: the program of the last server, which gets priority 0.")
  Optional<String> newerServer = Optional.empty();

  @Option(
      names = "--init",
      description =
          "With --proxies: the files, TLS and start hook of 'sentinel init'. Add --down-after 5000.")
  boolean usesInit;

  @Option(
      names = "--saved-roles",
      description =
          "With --proxies: servers restart in their saved roles, as they do with --guarded.")
  boolean keepsRoles;

  @Option(
      names = "--client-interval",
      defaultValue = "60",
      description = "With --proxies: mean milliseconds between a client's operations.")
  int clientMillis = 60;

  boolean isUsed() {
    return usesInit
        || keepsRoles
        || !directives.isEmpty()
        || machines != NamespaceGroup.SIZE
        || newerServer.isPresent()
        || !server.equals("redis-server");
  }

  Optional<String> error(boolean isGuarded) {
    if (usesInit && (isGuarded || keepsRoles || !directives.isEmpty())) {
      return Optional.of("--init cannot be combined with --guarded, --saved-roles or --directive");
    }
    if (machines != 3 && machines != 5) {
      return Optional.of("--machines must be 3 or 5");
    }
    if (newerServer.isPresent() && (machines != 5 || usesInit)) {
      return Optional.of("--newer-server needs --machines 5, and cannot be combined with --init");
    }
    return clientMillis > 0 ? Optional.empty() : Optional.of("--client-interval must be positive");
  }

  Implementation implementation(Path launcher, boolean isGuarded) {
    return new Implementation.ProxiedRedis(
        launcher,
        server,
        newerServer,
        isGuarded ? "guarded" : "lossless",
        machines / 2,
        directives);
  }

  Deployment deployment(Path launcher, Path directory, boolean isGuarded) throws IOException {
    Duration interval = Duration.ofMillis(clientMillis);
    return usesInit
        ? InitDeployment.create(launcher, directory, machines, interval)
        : new RestartingServers(!keepsRoles && !isGuarded, machines, interval);
  }
}
