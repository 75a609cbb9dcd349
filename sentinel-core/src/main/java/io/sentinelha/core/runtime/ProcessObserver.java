package io.sentinelha.core.runtime;

import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.hello.HelloAuthenticator;
import io.sentinelha.core.history.FailoverHistory;
import io.sentinelha.core.link.LettuceLinks;
import io.sentinelha.core.membership.Membership;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.health.CertificateFindings;
import io.sentinelha.core.status.health.ClusterFindings;
import io.sentinelha.core.status.health.HelloFindings;
import io.sentinelha.core.status.nodeconfig.ReconnectFindings;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Gathers the {@link Observations} for the health verdict from the parts of a supervisor. The
 * suppliers give parts that are created later.
 */
record ProcessObserver(
    String version,
    ServerSettings settings,
    SelfCheck selfCheck,
    HelloAuthenticator hellos,
    FailoverHistory history,
    Supplier<ClientListener> listener,
    Supplier<AddressCheck> addresses,
    Supplier<LettuceLinks> links,
    Supplier<Optional<CertificateWatcher>> certificates,
    Supplier<Optional<Membership>> membership) {

  /** Aborted attempts may follow the last switch. */
  private static final int RECORDS_SEARCHED = 5;

  Map<Endpoint, String> refusals() {
    return links.get().refusals();
  }

  /** Passes on a node's reply to CONFIG GET; see {@link CertificateWatcher#onSettings}. */
  CompletableFuture<?> onSettings(Endpoint node, List<String> pairs, boolean isAwaited) {
    return certificates
        .get()
        .<CompletableFuture<?>>map(watcher -> watcher.onSettings(node, pairs, isAwaited))
        .orElseGet(() -> CompletableFuture.completedFuture(false));
  }

  List<Finding> reconnects(SupervisorView.PrimaryView group, Observations observed) {
    RemedyCommands commands = new RemedyCommands(group.name(), group.settings().auth(), observed);
    return certificates
        .get()
        .map(watcher -> new ReconnectFindings(commands, watcher.nodeSettings()).of(group))
        .orElse(List.of());
  }

  List<Finding> rejectedHellos(SupervisorView.PrimaryView group) {
    return HelloFindings.ofRejected(hellos.rejected(group.name()));
  }

  /** The advice needs file I/O, so it must not be gathered on an event loop. */
  Observations observe(
      SupervisorView view, Map<Endpoint, Integer> minReplicas, boolean withAdvice) {
    Map<Endpoint, String> refusals = refusals();
    // With tls-replication, the announced port is the TLS port.
    boolean usesTls = settings.tls().onLinks();
    String connection =
        RemedyCommands.connection(addresses.get().ownAddress(view.identity()), usesTls);
    Instant now = Instant.now();
    List<Finding> findings = selfCheck.faults(view, refusals);
    if (withAdvice) {
      findings.addAll(selfCheck.advice(view));
      HelloFindings.ofSecret(hellos.auth(), view).ifPresent(findings::add);
      HelloFindings.advice(hellos.auth(), view, settings.requirePass().isPresent())
          .ifPresent(findings::add);
    }
    certificates.get().ifPresent(c -> findings.addAll(CertificateFindings.ofOwn(c.own(), now)));
    addresses.get().finding().ifPresent(findings::add);
    listener.get().limitFinding().ifPresent(findings::add);
    membership
        .get()
        .ifPresent(m ->
            findings.addAll(
                ClusterFindings.of(m.status(), m.unreachable(), m.discoveryError(), connection)));
    Observations.Network network =
        new Observations.Network(
            now,
            certificates.get().map(CertificateWatcher::handshakes).orElse(Map.of()),
            links.get().addresses(),
            links.get().lookupFailures());
    return new Observations(
        connection,
        usesTls,
        refusals,
        minReplicas,
        this::lastSwitch,
        findings,
        network,
        Map.of(),
        false);
  }

  private Optional<Observations.Switch> lastSwitch(String name) {
    return history.list(name, RECORDS_SEARCHED, false).stream()
        .filter(summary -> "switched".equals(summary.get("outcome")))
        .findFirst()
        .flatMap(ProcessObserver::asSwitch);
  }

  private static Optional<Observations.Switch> asSwitch(Map<String, String> summary) {
    try {
      Instant began = Instant.parse(summary.getOrDefault("began", ""));
      return Optional.of(
          new Observations.Switch(
              summary.getOrDefault("old-address", ""), Duration.between(began, Instant.now())));
    } catch (DateTimeParseException e) {
      return Optional.empty(); // A record without a timeline has no time.
    }
  }
}
