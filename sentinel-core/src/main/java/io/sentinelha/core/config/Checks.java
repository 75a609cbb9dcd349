package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Warns about settings that are valid but probably unintended. */
final class Checks {

  private final Interpretation result;

  private Checks(Interpretation result) {
    this.result = result;
  }

  /** Warns about values that conflict with each other. */
  static void checkValues(Interpretation result) {
    Checks checks = new Checks(result);
    checks.passwordThatIsNotAsked();
    checks.nobodyGetsIn();
    checks.namesWithoutLeave();
    for (PrimaryDraft primary : result.state.primaries.values()) {
      checks.lagWindow(primary);
      checks.lagWithoutGuard(primary);
      checks.refusalRuleThatComesLate(primary);
      checks.selfAmongPeers(primary);
    }
  }

  /** Warns about the permissions and location of the main file. */
  static void checkFile(Interpretation result, Sources sources) throws ConfigException {
    Checks checks = new Checks(result);
    try {
      Path file = sources.file();
      if (checks.hasSecrets() && sources.files().isReadableByAll(file)) {
        result.warnings.add(
            Problem.ofFile(
                sources.name(), "contains passwords and is world-readable: run chmod 600 on it"));
      }
      if (!sources.isFixed() && sources.files().isMountPoint(file)) {
        result.warnings.add(
            Problem.ofFile(
                sources.name(),
                "is a single-file mount, so it is overwritten in place and a power failure can"
                    + " corrupt it: mount its directory instead, or use --state-dir"));
      } else if (!sources.isFixed() && !sources.files().isWritable(file.resolveSibling(""))) {
        result.warnings.add(
            Problem.ofFile(
                sources.name(),
                "is in a read-only directory: saving will fail, because it creates a temporary"
                    + " file there; make the directory writable or use --state-dir"));
      }
    } catch (IOException e) {
      throw ConfigException.ofFile(sources.name(), "cannot be accessed (" + IoReason.of(e) + ")");
    }
  }

  private boolean hasSecrets() {
    Origin cluster = result.origins.get("cluster.secret");
    return result.server.requirePass.isPresent()
        || (cluster != null && cluster.line() > 0)
        || result.state.peerLogin.password().isPresent()
        || result.state.primaries.values().stream()
            .anyMatch(primary -> primary.settings.auth().password().isPresent());
  }

  /** A {@code user default} line, which Redis writes by itself, overrides {@code requirepass}. */
  private void passwordThatIsNotAsked() {
    Optional<DefaultUser> user = result.server.defaultUser;
    Optional<String> password = result.server.requirePass;
    if (user.isPresent() && password.isPresent()) {
      boolean asked = !user.get().needsNoPassword() && user.get().accepts(password.get());
      if (!asked) {
        warn(
            "requirepass",
            Optional.empty(),
            "is overridden by the 'user default' line: delete that line to use this password",
            "");
      }
    }
  }

  private void nobodyGetsIn() {
    if (result.server.defaultUser.isPresent() && !result.server.letsSomebodyIn) {
      warn(
          Directive.USER,
          Optional.empty(),
          "lines leave no user who can log in: give one user 'on' and a password or 'nopass'",
          "");
    }
  }

  /**
   * Redis Sentinel rejects host names without {@code resolve-hostnames yes}; here it is implied.
   */
  private void namesWithoutLeave() {
    DurableState state = result.stateOf();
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

  private void lagWindow(PrimaryDraft primary) {
    PrimarySettings settings = primary.settings;
    long lagMillis = settings.guard().maxLagSeconds() * 1000L;
    if (settings.guard().isOn() && lagMillis > settings.downAfterMillis()) {
      warn(
          "min-replicas-max-lag",
          Optional.of(primary.name),
          "should be within down-after-milliseconds ("
              + settings.downAfterMillis()
              + "): otherwise a partitioned master keeps acknowledging writes while its"
              + " successor is elected",
          settings.guard().maxLagSeconds() + " s");
    }
  }

  private void lagWithoutGuard(PrimaryDraft primary) {
    boolean said = result.origins.containsKey(key("min-replicas-max-lag", primary));
    if (said && !primary.settings.guard().isOn()) {
      warn(
          "min-replicas-max-lag",
          Optional.of(primary.name),
          "has no effect: min-replicas-to-write is 0",
          "");
    }
  }

  private void refusalRuleThatComesLate(PrimaryDraft primary) {
    PrimarySettings settings = primary.settings;
    if (settings.refusedDownAfterMillis() >= settings.downAfterMillis()) {
      warn(
          "connection-refused-down-after-milliseconds",
          Optional.of(primary.name),
          "has no effect: down-after-milliseconds ("
              + settings.downAfterMillis()
              + ") expires first",
          Long.toString(settings.refusedDownAfterMillis()));
    }
  }

  private void selfAmongPeers(PrimaryDraft primary) {
    if (result.state.myId.filter(primary.peers::containsKey).isPresent()) {
      warn(
          "known-sentinel",
          Optional.of(primary.name),
          "is ignored because it names this supervisor itself",
          "");
    }
  }

  private static String key(String directive, PrimaryDraft primary) {
    return "sentinel " + directive + " " + primary.name;
  }

  private void warn(String directive, Optional<String> primary, String rule, String value) {
    String key = primary.map(name -> "sentinel " + directive + " " + name).orElse(directive);
    Origin origin = result.origins.getOrDefault(key, new Origin("state file", 0));
    Optional<String> shown = value.isEmpty() ? Optional.empty() : Optional.of(value);
    result.warnings.add(new Problem(origin, directive, primary, rule, shown));
  }
}
