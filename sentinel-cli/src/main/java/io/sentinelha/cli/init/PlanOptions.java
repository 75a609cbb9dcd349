package io.sentinelha.cli.init;

import static io.sentinelha.cli.init.InitCommand.LOOPBACK;

import io.sentinelha.cli.init.GroupPlan.Level;
import io.sentinelha.cli.init.GroupPlan.Server;
import io.sentinelha.core.engine.IpLiteral;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of {@code init} that make a {@link GroupPlan}, or change a saved one. */
final class PlanOptions {

  private static final int MIN_HOSTS = 3;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--hosts",
      paramLabel = "HOST",
      split = ",",
      description = "The machines' IP addresses or host names; at least three in the first run.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--proxy-hosts",
      paramLabel = "HOST",
      split = ",",
      description =
          "Machines that get only a proxy, on "
              + LOOPBACK
              + ":"
              + GroupPlan.PROXY_PORT
              + " without TLS: those of applications without Sentinel support.")
  private List<String> proxyHosts = new ArrayList<>();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The master's name (default: mymaster).")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--server",
      paramLabel = "SERVER",
      description =
          "redis, valkey or bundled (default: redis, but bundled if --write-safety asks for lossless).")
  private Optional<Server> server = Optional.empty();

  @Option(
      names = {"--write-safety", "--level"},
      paramLabel = "LEVEL",
      description =
          "none, guarded, lossless (default), or with the bundled server linearizable. With --source or --no-proxy, Redis and Valkey default to guarded. A later run"
              + " converts the running group between guarded and lossless.")
  private Optional<Level> level = Optional.empty();

  @Option(names = "--no-tls", description = "Do not encrypt connections.")
  private boolean noTls;

  @Option(names = "--no-proxy", description = "Run no proxy on the machines.")
  private boolean noProxy;

  @Option(
      names = "--default-user",
      description =
          "For applications that send only a password: give the user 'default' a password, and the"
              + " rights of 'app'.")
  private boolean hasDefaultUser;

  @Option(
      names = "--plain-proxy",
      description =
          "For applications without TLS: let each proxy also listen unencrypted on "
              + LOOPBACK
              + ":"
              + GroupPlan.PLAIN_PROXY_PORT
              + ".")
  private boolean plainProxy;

  @Option(
      names = "--cert-name",
      paramLabel = "HOST",
      split = ",",
      description =
          "A further host name or IP address for all certificates, such as a balancer's. In a"
              + " later run, add --renew.")
  private List<String> certificateNames = new ArrayList<>();

  @Option(
      names = "--metrics-bind",
      paramLabel = "IP",
      description = "Listen address of the metrics and the status page (default: 127.0.0.1).")
  private Optional<String> metricsBind = Optional.empty();

  @Option(
      names = "--remove",
      paramLabel = "HOST",
      split = ",",
      description = "Retire a machine. If it is down, this also removes it from the running group.")
  private List<String> retired = new ArrayList<>();

  @Option(
      names = "--renew",
      description =
          "Issue new certificates for all machines, valid for "
              + CertificateAuthority.NODE_DAYS
              + " days.")
  private boolean renews;

  List<Host> hosts() {
    return parse(hosts);
  }

  /** Also if the level is the saved one and no machine is named, so that a run can be repeated. */
  boolean changesLevel(GroupPlan saved) {
    return level
        .filter(wanted -> LevelChange.isPossible(saved, wanted))
        .filter(wanted -> wanted != saved.level() || hosts.isEmpty())
        .isPresent();
  }

  List<Host> proxyHosts(GroupPlan plan) {
    List<Host> given = parse(proxyHosts);
    for (Host host : given) {
      if (plan.hosts().contains(host)) {
        throw usageError(host + " is one of the group's machines: leave it out of --proxy-hosts");
      }
    }
    return given;
  }

  boolean renews() {
    return renews;
  }

  boolean hasDefaultUser() {
    return hasDefaultUser;
  }

  /** Why a new group is not lossless although no level was given. */
  Optional<String> whyGuarded(boolean hasLink) {
    if (level.isPresent() || server.equals(Optional.of(Server.BUNDLED))) {
      return Optional.empty();
    }
    return hasLink ? Optional.of("--source") : Optional.of("--no-proxy").filter(_ -> noProxy);
  }

  boolean hasLevel() {
    return level.isPresent();
  }

  GroupPlan newPlan(Path root, boolean hasLink) {
    List<Host> given = parse(hosts);
    if (given.size() < MIN_HOSTS || !retired.isEmpty()) {
      throw usageError(
          root + " has no group yet: give --hosts with at least three machines, and no --remove");
    }
    Level safety = level.orElse(whyGuarded(hasLink).isPresent() ? Level.GUARDED : Level.LOSSLESS);
    Server kind =
        server.orElse(level.filter(Level::isLossless).isPresent() ? Server.BUNDLED : Server.REDIS);
    if (!name.orElse("mymaster").matches("\\w[\\w.-]{0,63}")) {
      throw usageError("--name takes up to 64 letters, digits, '.', '_' and '-'");
    }
    String bind = metricsBind.orElse(LOOPBACK);
    if (!bind.matches("[\\w.:]+") || IpLiteral.canonical(bind).isEmpty()) {
      throw usageError("--metrics-bind must be an IP address, such as 0.0.0.0");
    }
    return checked(
        new GroupPlan(
            GroupDirectory.randomHex(4),
            name.orElse("mymaster"),
            kind,
            safety,
            !noTls,
            !noProxy,
            plainProxy,
            bind,
            given.size() / 2 + 1,
            kind != Server.BUNDLED && safety.isLossless() && given.size() >= 5 ? 2 : 1,
            given,
            withNewNames(List.of())));
  }

  GroupPlan extend(GroupPlan saved, GroupDirectory directory) {
    Path root = directory.root();
    requireUnchanged(root, "--name", name, saved.name());
    requireUnchanged(root, "--server", server, saved.server());
    if (level.filter(wanted -> LevelChange.isPossible(saved, wanted)).isEmpty()) {
      requireUnchanged(root, "--write-safety", level, saved.level());
    }
    requireUnchanged(root, "--metrics-bind", metricsBind, saved.metricsBind());
    if (noTls) {
      requireUnchanged(root, "--no-tls", Optional.of(false), saved.tls());
    }
    if (noProxy) {
      requireUnchanged(root, "--no-proxy", Optional.of(false), saved.proxy());
    }
    if ((hasDefaultUser && !directory.hasDefaultUser()) || (plainProxy && !saved.plainProxy())) {
      throw usageError(
          "init cannot add --default-user or --plain-proxy to the group in "
              + root
              + ", because it changes no installed machine: see 'Add users and a plain port to a"
              + " running group' in docs/security.md");
    }
    List<Host> names = withNewNames(saved.certificateNames());
    if (!renews && saved.tls() && !names.equals(saved.certificateNames())) {
      throw usageError("a new --cert-name needs new certificates on all machines: add --renew");
    }
    List<Host> all =
        Stream.concat(saved.hosts().stream(), parse(hosts).stream())
            .distinct()
            .filter(host -> !parse(retired).contains(host))
            .toList();
    if (all.size() < MIN_HOSTS) {
      throw usageError("fewer than three machines would remain: add the replacement with --hosts");
    }
    if (all.size() < saved.confirmations() + 2) {
      throw usageError(
          "each write needs %s replicas, so every restart would stop the writes of %s machines: add the replacement with --hosts, or first follow 'Change the number of confirmations' in docs/lossless-redis.md"
              .formatted(saved.confirmations(), all.size()));
    }
    return checked(saved.with(level.orElse(saved.level()), all, names));
  }

  /** Earlier names stay, because clients may depend on them. */
  private List<Host> withNewNames(List<Host> earlier) {
    try {
      Stream<Host> given =
          certificateNames.stream()
              .filter(text -> !text.equalsIgnoreCase("localhost") && !text.equals(LOOPBACK))
              .map(Host::parse);
      return Stream.concat(earlier.stream(), given).distinct().toList();
    } catch (IllegalArgumentException e) {
      throw usageError("--cert-name: " + e.getMessage());
    }
  }

  private <T> void requireUnchanged(Path root, String option, Optional<T> given, T saved) {
    if (given.isPresent() && !given.get().equals(saved)) {
      throw usageError(
          option + " differs from the group in " + root + ": omit it, or name a new directory");
    }
  }

  private void checkLevel(GroupPlan plan) {
    if (plan.isBundled() && !plan.level().isLossless()) {
      throw usageError(
          "--server bundled needs --write-safety lossless or linearizable, because its"
              + " service cannot save a new role");
    }
    if (!plan.isBundled() && plan.level() == Level.LINEARIZABLE) {
      throw usageError("--write-safety linearizable needs --server bundled");
    }
    if (plan.proxiesWait() && !plan.proxy()) {
      throw usageError(
          "--write-safety lossless on Redis or Valkey needs a group with proxies, because they"
              + " hold each reply until a replica has the write");
    }
  }

  private GroupPlan checked(GroupPlan plan) {
    checkLevel(plan);
    if (plan.hosts().stream().map(Host::isName).distinct().count() > 1) {
      throw usageError("give all machines as host names, or all as IP addresses");
    }
    if (renews && !plan.tls()) {
      throw usageError("--renew needs a group with TLS");
    }
    if (!plan.certificateNames().isEmpty() && !plan.tls()) {
      throw usageError("--cert-name needs a group with TLS");
    }
    if (plan.plainProxy() && !(plan.tls() && plan.proxy())) {
      throw usageError("--plain-proxy needs a group with TLS and proxies");
    }
    return plan;
  }

  List<Host> parse(List<String> texts) {
    List<Host> parsed = new ArrayList<>();
    for (String text : texts) {
      try {
        Host host = Host.parse(text);
        if (parsed.contains(host)) {
          throw usageError(host + " is given twice");
        }
        if (GroupDirectory.RESERVED.contains(host.directoryName())) {
          throw usageError(host + " is also the name of a file in DIR: add the machine's domain");
        }
        parsed.add(host);
      } catch (IllegalArgumentException e) {
        throw usageError(String.valueOf(e.getMessage()));
      }
    }
    return parsed;
  }

  private ParameterException usageError(String text) {
    return new ParameterException(spec.commandLine(), text);
  }
}
