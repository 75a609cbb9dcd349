package io.sentinelha.core.config;

import io.sentinelha.core.cluster.Secret;
import io.sentinelha.core.config.cluster.ClusterConfigValidator;
import io.sentinelha.core.config.cluster.ClusterProblems;
import io.sentinelha.core.config.cluster.Variables;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.resp.acl.AclSettings;
import io.sentinelha.resp.lines.DataServerDirectives;
import io.sentinelha.resp.net.TlsFiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds errors that involve several directives or other files: cluster, ACL file, hellos and TLS.
 */
final class StartupChecks {

  private StartupChecks() {}

  /**
   * Returns the errors in the cluster directives, and adds the warnings to {@code result}.
   *
   * @param file where a missing directive is reported
   * @param forOtherHost whether the file is meant for another host
   */
  static List<Problem> cluster(
      ParsedConfig result, Variables variables, String file, boolean forOtherHost) {
    List<Problem> errors = new ArrayList<>();
    variables.errors().forEach((name, rule) -> errors.add(Problem.ofFile(name, rule)));
    variables.warnings().forEach((name, rule) -> result.warnings.add(Problem.ofFile(name, rule)));
    for (ClusterProblems.Entry finding :
        ClusterConfigValidator.of(result.server.cluster, result.server.directory, forOtherHost)) {
      String directive = finding.directive();
      Origin origin = origin(result.origins, directive, file);
      Problem problem =
          new Problem(origin, directive, Optional.empty(), finding.rule(), finding.value());
      (finding.isWarning() ? result.warnings : errors).add(problem);
    }
    return errors;
  }

  /** The directive's line or, if it is missing, the line that makes it required. */
  private static Origin origin(Map<String, Origin> origins, String directive, String file) {
    return Stream.of(directive, "cluster.discovery")
        .filter(origins::containsKey)
        .findFirst()
        .or(() -> origins.keySet().stream().filter(Directive::isClusterName).findFirst())
        .map(origins::get)
        .orElse(Origin.file(file));
  }

  /** As in Redis, an ACL file excludes {@code user} lines. Only a local file is read. */
  static Optional<Problem> aclFile(ParsedConfig result, boolean isLocal) {
    ServerDraft server = result.server;
    try {
      if (server.aclFile.isPresent()) {
        AclSettings.rejectUserDirectives(server.users.keySet());
        if (isLocal) {
          ServerDraft.aclReader().read(server.directory.resolve(server.aclFile.get()));
        }
      }
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(result.problem("aclfile", "cannot be used: " + e.getMessage()));
    }
  }

  /** Hellos show MACs to every subscriber, so their key must not be worth guessing elsewhere. */
  static Optional<Problem> helloAuth(ParsedConfig result) {
    StateDraft state = result.state;
    if (state.helloSecrets.isEmpty() && state.requiresHelloAuth.orElse(false)) {
      return Optional.of(
          result.problem(
              "sentinel hello-auth", "cannot be required without 'sentinel hello-secret'"));
    }
    boolean isPassword =
        Stream.concat(
                Stream.of(result.server.requirePass, state.peerLogin.password()),
                state.masters.values().stream().map(master -> master.settings.auth().password()))
            .flatMap(Optional::stream)
            .map(Secret::new)
            .anyMatch(state.helloSecrets::contains);
    return isPassword
        ? Optional.of(
            result.problem(
                "sentinel hello-secret", "must not be a password: use 'openssl rand -hex 32'"))
        : Optional.empty();
  }

  /** Rejects data server directives that would promise a protection which the supervisor lacks. */
  static List<Problem> unsafeToIgnore(ParsedConfig result) {
    Map<String, ConfigStatement> last = new LinkedHashMap<>();
    result.withoutEffect.forEach(statement -> last.put(statement.name(), statement));
    boolean hasPlainBus = result.server.cluster.isEnabled() && !result.server.tlsLinks;
    List<Problem> errors = new ArrayList<>();
    for (ConfigStatement statement : last.values()) {
      String name = statement.name();
      String value = String.join(" ", statement.arguments());
      String rule = "";
      if (name.equals("socket-mark-id") && !value.equals("0")) {
        rule = DataServerDirectives.NO_SOCKET_MARKS;
      } else if (name.equals("tls-cluster") && value.equalsIgnoreCase("yes") && hasPlainBus) {
        rule = "does not encrypt the supervisors' cluster bus: set tls-replication yes";
      }
      if (!rule.isEmpty()) {
        errors.add(new Problem(statement.origin(), name, Optional.empty(), rule, Optional.empty()));
      }
    }
    return errors;
  }

  /** Loads the certificates, and reports a failure at the directive that enables TLS. */
  static Optional<Problem> tls(ParsedConfig result) {
    ServerDraft server = result.server;
    TlsFiles files = new TlsFiles(server.tls);
    String directive = "tls-port";
    try {
      if (server.tlsPort != 0) {
        files.checkServer();
      } else if (server.metricsTls) {
        directive = "metrics-tls";
        throw new IllegalArgumentException(
            "it uses the certificates of tls-port, so set tls-port too");
      }
      if (server.tlsLinks) {
        directive = "tls-replication";
        files.checkClient();
      }
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(result.problem(directive, "cannot be enabled: " + e.getMessage()));
    }
  }
}
