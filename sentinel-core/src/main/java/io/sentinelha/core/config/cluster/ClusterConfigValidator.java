package io.sentinelha.core.config.cluster;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.core.cluster.Secret;
import io.sentinelha.quorum.roster.NodeName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** Validates the cluster directives as a whole: missing, conflicting and unsafe values. */
public record ClusterConfigValidator(
    ClusterDraft draft, boolean forOtherHost, ClusterProblems problems) {

  private static final int SHORT_SECRET = 16;

  /**
   * Returns all errors and warnings. Values that failed to parse are skipped.
   *
   * @param directory the base of relative paths
   * @param forOtherHost whether a missing directive or file is only a warning
   */
  public static List<ClusterProblems.Entry> of(
      ClusterDraft draft, Path directory, boolean forOtherHost) {
    ClusterProblems problems = new ClusterProblems();
    ClusterConfigValidator check = new ClusterConfigValidator(draft, forOtherHost, problems);
    if (draft.isEnabled()) {
      draft
          .badNode()
          .ifPresent(bad -> problems.error(ClusterKeys.NODE, bad.rule(), bad.value().orElse("")));
      check.secret();
      check.ports();
      check.unusedDiscoveryOptions();
      check.missing();
      check.files(directory);
      check.token();
      check.thresholds();
      draft
          .find(ClusterKeys.NODE)
          .ifPresent(self -> new NodeNameValidator(draft, self, problems).check());
    } else if (draft.isSet(ClusterKeys.NODE) || draft.isInvalid(ClusterKeys.NODE)) {
      problems.warn(ClusterKeys.NODE, "has no effect without a 'cluster.*' directive", "");
    }
    return problems.found;
  }

  private void secret() {
    String rule =
        "should have at least " + SHORT_SECRET + " characters: a short one can be guessed";
    draft
        .find(ClusterKeys.SECRET)
        .filter(secret -> secret.text().length() < SHORT_SECRET)
        .ifPresent(secret -> problems.warn(ClusterKeys.SECRET, rule, ""));
    if (draft.find(ClusterKeys.SECRET).filter(Secret::isPlaceholder).isPresent()) {
      problems.warn(ClusterKeys.SECRET, "is a placeholder: use 'openssl rand -hex 32'", "");
    }
  }

  private void ports() {
    BusPorts ports = draft.ports();
    boolean computed = ports.mode() == BusPorts.Mode.COMPUTED;
    if (!draft.isInvalid(ClusterKeys.PORT_MODE)) {
      String mode = ClusterKeys.PORT_MODE.name() + " is " + (computed ? "computed" : "mapper");
      Set<ClusterKey<?>> unused =
          computed
              ? Set.of(ClusterKeys.MAPPER_PORT, ClusterKeys.LISTEN_MIN, ClusterKeys.LISTEN_MAX)
              : Set.of(ClusterKeys.BASE_PORT);
      ClusterKeys.ALL.stream()
          .filter(key -> unused.contains(key) && draft.isSet(key))
          .forEach(key -> problems.warn(key, "has no effect: " + mode, ""));
    }
    if (!computed && ports.lowest() > ports.highest()) {
      problems.error(
          ClusterKeys.LISTEN_MIN,
          "must not be above " + ClusterKeys.LISTEN_MAX.name() + " (" + ports.highest() + ")",
          Integer.toString(ports.lowest()));
    }
    if (computed) {
      draft.find(ClusterKeys.NODE).ifPresent(node -> port(ClusterKeys.NODE, node));
      if (draft.get(ClusterKeys.DISCOVERY) == DiscoveryMethod.STATIC) {
        draft
            .find(ClusterKeys.SEEDS)
            .orElse(List.of())
            .forEach(seed -> port(ClusterKeys.SEEDS, seed));
        portCollisions();
      }
    }
  }

  /** Warns if two seeds on one host map to the same port. */
  private void portCollisions() {
    Map<String, NodeName> places = new HashMap<>();
    for (NodeName seed : draft.find(ClusterKeys.SEEDS).orElse(List.of())) {
      OptionalInt port = draft.ports().computed(seed);
      if (port.isPresent()) {
        NodeName other = places.putIfAbsent(seed.host() + " " + port.getAsInt(), seed);
        if (other != null && !other.name().equals(seed.name())) {
          String rule =
              "has two members that would listen on port %s of one host, %s and %s"
                  .formatted(port.getAsInt(), other, seed);
          String remedy =
              "end one name with a different number, or specify the port: Name@Host:Port";
          problems.warn(ClusterKeys.SEEDS, rule + ": " + remedy, "");
        }
      }
    }
  }

  private void port(ClusterKey<?> key, NodeName node) {
    if (draft.ports().computed(node).isEmpty()) {
      String rule =
          "leads to a port above %s: the number at the end of the name is added to %s (%s)"
              .formatted(
                  ClusterValueParsers.HIGHEST_PORT,
                  ClusterKeys.BASE_PORT.name(),
                  draft.ports().base());
      problems.error(
          key, rule + "; choose a smaller number, or specify the port: Name@Host:Port", node);
    }
  }

  /** Warns about options of a discovery method that is not in use. */
  private void unusedDiscoveryOptions() {
    if (draft.isInvalid(ClusterKeys.DISCOVERY)) {
      return;
    }
    DiscoveryMethod search = draft.get(ClusterKeys.DISCOVERY);
    ClusterKeys.ALL.stream()
        .filter(key -> draft.isSet(key) && !key.appliesTo(search))
        .forEach(key ->
            problems.warn(key, "has no effect: cluster.discovery is " + search.configName(), ""));
  }

  private void missing() {
    for (ClusterKey<?> key : draft.missing()) {
      boolean always = key.discoveryMethod().isEmpty() && key.directive().required();
      String search = draft.get(ClusterKeys.DISCOVERY).configName();
      String why = always ? "in a cluster" : "with cluster.discovery " + search;
      String reason =
          key.equals(ClusterKeys.BOOTSTRAP)
              ? " (a majority of all planned members, so that two separate clusters cannot form)"
              : "";
      String line = "'" + key.directive().form() + "'";
      String rule =
          "must be given " + why + reason + ": add " + line + ", or set " + Variables.nameOf(key);
      problems.add(forOtherHost, key, rule, "");
    }
  }

  private void files(Path directory) {
    if (draft.get(ClusterKeys.DISCOVERY) != DiscoveryMethod.ETCD) {
      return;
    }
    for (ClusterKey<Path> key :
        List.of(ClusterKeys.ETCD_AUTHORITY, ClusterKeys.ETCD_CERTIFICATE, ClusterKeys.ETCD_KEY)) {
      draft
          .find(key)
          .filter(file -> !Files.isReadable(directory.resolve(file)))
          .ifPresent(file -> problems.add(forOtherHost, key, "must name a readable file", file));
    }
    together(ClusterKeys.ETCD_CERTIFICATE, ClusterKeys.ETCD_KEY);
    together(ClusterKeys.ETCD_KEY, ClusterKeys.ETCD_CERTIFICATE);
    together(ClusterKeys.ETCD_USER, ClusterKeys.ETCD_PASSWORD);
    together(ClusterKeys.ETCD_PASSWORD, ClusterKeys.ETCD_USER);
  }

  /** The service account token must not be sent in clear text by accident. */
  private void token() {
    draft
        .find(ClusterKeys.K8S_SERVER)
        .filter(url -> "http".equalsIgnoreCase(url.getScheme()))
        .filter(url -> draft.get(ClusterKeys.DISCOVERY) == DiscoveryMethod.K8S)
        .filter(url -> !draft.get(ClusterKeys.K8S_INSECURE))
        .ifPresent(url ->
            problems.error(
                ClusterKeys.K8S_SERVER,
                "must begin with https://, or the token is sent in clear text; '"
                    + ClusterKeys.K8S_INSECURE.name()
                    + " on' allows it",
                url.toString()));
  }

  private void together(ClusterKey<?> one, ClusterKey<?> other) {
    if (draft.isSet(one) && !draft.isSet(other) && !draft.isInvalid(other)) {
      problems.error(one, "needs " + other.name() + " too", "");
    }
  }

  /** Warns about thresholds low enough to allow a split brain. */
  private void thresholds() {
    if (draft.isInvalid(ClusterKeys.DISCOVERY) || draft.isInvalid(ClusterKeys.SEEDS)) {
      return;
    }
    atLeast(
        ClusterKeys.BOOTSTRAP, draft.safeBootstrap(), "otherwise two separate clusters can form");
    atLeast(
        ClusterKeys.MIN_VOTERS,
        draft.safeMinVoters(),
        "otherwise a supervisor that has not found its peers yet can fail over a master alone");
  }

  private void atLeast(ClusterKey<Integer> key, int least, String reason) {
    draft
        .find(key)
        .filter(number -> number < least)
        .ifPresent(n -> problems.warn(key, "should be at least " + least + ": " + reason, n));
  }
}
