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
                sources.name(), "holds passwords and can be read by everybody: chmod 600"));
      }
      if (!sources.isFixed() && sources.files().isMountPoint(file)) {
        result.warnings.add(
            Problem.ofFile(
                sources.name(),
                "is mounted by itself, so it is overwritten in place, and a loss of power may tear it: mount its folder instead, or use --state-dir"));
      } else if (!sources.isFixed() && !sources.files().isWritable(file.resolveSibling(""))) {
        result.warnings.add(
            Problem.ofFile(
                sources.name(),
                "stands in a folder that cannot be written: saving will fail, because a new file is"
                    + " made beside the old one"));
      }
    } catch (IOException e) {
      throw ConfigException.ofFile(sources.name(), "cannot be examined (" + IoReason.of(e) + ")");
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
            "is not what clients must give: the line 'user default' says otherwise and counts;"
                + " delete that line to use the password",
            "");
      }
    }
  }

  private void nobodyGetsIn() {
    if (result.server.defaultUser.isPresent() && !result.server.letsSomebodyIn) {
      warn(
          Directive.USER,
          Optional.empty(),
          "leaves nobody who could log in: give one of them on and a password or nopass",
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
          "is understood with host names, as if 'sentinel resolve-hostnames yes' stood in the file;"
              + " Redis Sentinel needs that line",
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
              + "): for the rest of the window a master that is cut off acknowledges writes while"
              + " its successor is elected",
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
          "has no effect: down-after-milliseconds (" + settings.downAfterMillis() + ") is sooner",
          Long.toString(settings.refusedDownAfterMillis()));
    }
  }

  private void selfAmongPeers(PrimaryDraft primary) {
    if (result.state.myId.filter(primary.peers::containsKey).isPresent()) {
      warn(
          "known-sentinel",
          Optional.of(primary.name),
          "is ignored where it names this supervisor itself",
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
