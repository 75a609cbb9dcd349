package io.sentinelha.it.checker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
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

  Deployment deployment(Path launcher, Path directory, boolean isGuarded) throws IOException {
    Duration interval = Duration.ofMillis(clientMillis);
    return usesInit
        ? InitDeployment.create(launcher, directory, interval)
        : new RestartingServers(!keepsRoles && !isGuarded, interval);
  }
}
