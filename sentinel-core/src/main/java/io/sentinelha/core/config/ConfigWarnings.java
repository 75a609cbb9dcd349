package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Warns about settings that are valid but probably unintended. */
record ConfigWarnings(ParsedConfig result) {

  /** Warns about values that conflict with each other. */
  static void checkValues(ParsedConfig result) {
    ConfigWarnings checks = new ConfigWarnings(result);
    checks.overriddenRequirePass();
    checks.noUsableUser();
    checks.implicitHostNames();
    checks.unusableAnnouncedPort();
    checks.publicHelloSecret();
    for (MasterDraft master : result.state.masters.values()) {
      checks.lagWindow(master);
      checks.lagWithoutGuard(master);
      checks.ineffectiveRefusedTimeout(master);
      checks.selfAmongPeers(master);
    }
  }

  /** Warns about the permissions and location of the main file. */
  static void checkFile(ParsedConfig result, ConfigInputs sources) throws ConfigException {
    Consumer<String> warn = rule -> result.warnings.add(Problem.ofFile(sources.name(), rule));
    try {
      Path file = sources.file();
      if (new ConfigWarnings(result).hasSecrets() && sources.files().isReadableByAll(file)) {
        warn.accept(ConfigLint.WORLD_READABLE);
      }
      if (sources.isStateDirectoryImplied()) {
        warn.accept(
            "cannot be replaced, because it is a single-file mount or in a read-only directory, so"
                + " the state is saved in "
                + sources.stateFile().resolveSibling("")
                + ": to keep it when a container is replaced, use --state-dir with a volume");
      } else if (!sources.isReadOnly() && sources.files().isMountPoint(file)) {
        warn.accept(
            "is a single-file mount, so it is overwritten in place and a power failure can"
                + " corrupt it: mount its directory instead, or use --state-dir");
      } else if (!sources.isReadOnly() && !sources.files().isWritable(file.resolveSibling(""))) {
        warn.accept(
            "is in a read-only directory: saving will fail, because it creates a temporary"
                + " file there; make the directory writable or use --state-dir");
      }
    } catch (IOException e) {
      throw ConfigException.ofFile(sources.name(), "cannot be accessed (" + IoReason.of(e) + ")");
    }
  }

  private boolean hasSecrets() {
    Origin cluster = result.origins.get("cluster.secret");
    return result.server.requirePass.isPresent()
        || (cluster != null && cluster.line() > 0)
        || !result.state.helloSecrets.isEmpty()
        || result.state.peerLogin.password().isPresent()
        || result.state.masters.values().stream()
            .anyMatch(master -> master.settings.auth().password().isPresent());
  }

  /** A {@code user default} line, which Redis writes by itself, overrides {@code requirepass}. */
  private void overriddenRequirePass() {
    Optional<DefaultUser> user = result.server.defaultUser;
    Optional<String> password = result.server.requirePass;
    if (user.isPresent()
        && password.isPresent()
        && (user.get().needsNoPassword() || !user.get().accepts(password.get()))) {
      warn(
          "requirepass",
          "is overridden by the 'user default' line, here or in the state file: set the password"
              + " with ACL SETUSER, or delete that line");
    }
  }

  private void noUsableUser() {
    if (result.server.defaultUser.isPresent() && !result.server.hasUsableUser) {
      warn(
          Directive.USER,
          "lines leave no user who can log in: give one user 'on' and a password or 'nopass'");
    }
  }

  /**
   * Redis Sentinel rejects host names without {@code resolve-hostnames yes}; here it is implied.
   */
  private void implicitHostNames() {
    DurableState state = result.durableState();
    if (state.identity().resolvesNames() && !result.state.resolvesNames) {
      Optional<String> first =
          state.primaries().stream().filter(Primary::usesNames).map(Primary::name).findFirst();
      warn(
          first.isPresent() ? Directive.MONITOR : "announce-ip",
          first,
          "uses a host name, so 'sentinel resolve-hostnames yes' is assumed; Redis"
              + " Sentinel requires that line",
          "");
    }
  }

  /** Peers have the same tls-replication, so they connect to this supervisor as it does to them. */
  private void unusableAnnouncedPort() {
    ServerDraft server = result.server;
    if (server.tlsLinks && server.tlsPort == 0 && result.state.announcePort == 0) {
      warn(
          "tls-replication",
          "needs tls-port: other supervisors connect with TLS, which the plain port does not speak");
    }
  }

  /** Only a warning, because the group's other supervisors may be signing with it. */
  private void publicHelloSecret() {
    result
        .state
        .helloAuth()
        .publicSecret(result.state.masters.keySet())
        .ifPresent(what ->
            warn(
                "sentinel hello-secret",
                "has as a secret "
                    + what
                    + ": each argument must come from 'openssl rand -hex 32'. For a running"
                    + " group, 'sentinel status' has the steps"));
  }

  private void lagWindow(MasterDraft master) {
    PrimarySettings settings = master.settings;
    long lagMillis = settings.guard().maxLagSeconds() * 1000L;
    if (isLagEnforced(settings) && lagMillis > settings.downAfterMillis()) {
      warn(
          "min-replicas-max-lag",
          Optional.of(master.name),
          "should be within down-after-milliseconds ("
              + settings.downAfterMillis()
              + "): otherwise a partitioned master keeps acknowledging writes while its"
              + " successor is elected",
          settings.guard().maxLagSeconds() + " s");
    }
  }

  private static boolean isLagEnforced(PrimarySettings settings) {
    return settings.enforcedGuard().isOn()
        && settings.enforcedGuard().maxLagSeconds() == settings.guard().maxLagSeconds();
  }

  private void lagWithoutGuard(MasterDraft master) {
    boolean isSet = result.origins.containsKey(key("min-replicas-max-lag", master));
    if (isSet && !isLagEnforced(master.settings)) {
      warn(
          "min-replicas-max-lag",
          Optional.of(master.name),
          "has no effect: min-replicas-to-write is 0",
          "");
    }
  }

  private void ineffectiveRefusedTimeout(MasterDraft master) {
    PrimarySettings settings = master.settings;
    if (settings.refusedDownAfterMillis() >= settings.downAfterMillis()) {
      warn(
          "connection-refused-down-after-milliseconds",
          Optional.of(master.name),
          "has no effect: down-after-milliseconds ("
              + settings.downAfterMillis()
              + ") expires first",
          Long.toString(settings.refusedDownAfterMillis()));
    }
  }

  private void selfAmongPeers(MasterDraft master) {
    if (result.state.myId.filter(master.peers::containsKey).isPresent()) {
      warn(
          "known-sentinel",
          Optional.of(master.name),
          "is ignored because it names this supervisor itself",
          "");
    }
  }

  private static String key(String directive, MasterDraft master) {
    return "sentinel " + directive + " " + master.name;
  }

  private void warn(String directive, String rule) {
    result.warnings.add(result.problem(directive, rule));
  }

  private void warn(String directive, Optional<String> master, String rule, String value) {
    String key = master.map(name -> "sentinel " + directive + " " + name).orElse(directive);
    Origin origin = result.origins.getOrDefault(key, new Origin("state file", 0));
    Optional<String> shown = value.isEmpty() ? Optional.empty() : Optional.of(value);
    result.warnings.add(new Problem(origin, directive, master, rule, shown));
  }
}
