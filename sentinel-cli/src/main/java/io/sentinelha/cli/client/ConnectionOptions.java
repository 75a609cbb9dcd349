package io.sentinelha.cli.client;

import static java.util.Objects.requireNonNull;

import io.sentinelha.core.engine.Credentials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that say where and how a client command connects: address, login and TLS. */
public final class ConnectionOptions {

  @Option(
      names = {"-h", "--host"},
      paramLabel = "HOST[:PORT]",
      description =
          "The supervisor (default: those of the profile, the environment variable "
              + SupervisorAddresses.VARIABLE
              + ", or 127.0.0.1). Repeat the option or use commas to try several in turn.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = {"-p", "--port"},
      paramLabel = "PORT",
      description = "Port of the supervisor (default: 26379).")
  private Optional<Integer> port = Optional.empty();

  @Option(
      names = "--profile",
      paramLabel = "FILE",
      description =
          "A saved login with the supervisors, users and TLS files (default: the environment"
              + " variable "
              + Destination.VARIABLE
              + ", or ~/.config/sentinel-ha/profile for the supervisors that it lists).")
  private Optional<Path> profile = Optional.empty();

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  @Option(names = "--user", paramLabel = "USER", description = "ACL user (default: default).")
  private Optional<String> user = Optional.empty();

  @Option(
      names = {"-a", "--pass", "--password"},
      paramLabel = "PASSWORD",
      description =
          "Password. It is visible in the process list, so prefer a profile or the"
              + " environment variable REDISCLI_AUTH.")
  private Optional<String> password = Optional.empty();

  @Mixin private TlsOptions tls = new TlsOptions();

  /** Both are null until the options have been resolved. */
  private @Nullable Destination destination;

  private SupervisorClient.@Nullable Route route;

  ConnectionOptions() {}

  static SupervisorClient.Route routeOf(Path profile) {
    ConnectionOptions options = new ConnectionOptions();
    options.profile = Optional.of(profile);
    try {
      options.resolve();
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
    return options.route();
  }

  /** Combines the options with the profile and the environment. */
  private void resolve() {
    Map<String, String> environment = System.getenv();
    Destination found = Destination.of(profile, hosts, port, environment);
    tls.complete(found.profile());
    Access access =
        new Access(
            tls::wrap,
            found.login(new Credentials(user, password), environment),
            found.serverLogin(environment));
    boolean isSaved = hosts.isEmpty() && !found.profile().value("supervisors").isEmpty();
    String origin = isSaved ? "the profile " + found.profile().file() : "--host and --port";
    route = new SupervisorClient.Route(found.supervisors(), access, origin, Optional.empty());
    destination = found;
  }

  private void resolveOnce() {
    if (destination != null) {
      return;
    }
    CommandLine line = requireNonNull(command).commandLine();
    try {
      resolve();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(line, e.getMessage());
    }
    destination().profile().warnings().forEach(text -> line.getErr().println("warning: " + text));
  }

  SupervisorClient.Route route() {
    resolveOnce();
    return requireNonNull(route);
  }

  Destination destination() {
    resolveOnce();
    return requireNonNull(destination);
  }
}
