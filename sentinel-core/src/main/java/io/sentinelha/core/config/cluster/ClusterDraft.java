package io.sentinelha.core.config.cluster;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.resp.lines.InvalidValueException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the cluster directives while a configuration is read. The last value wins. */
public final class ClusterDraft {

  private final Map<String, String> texts = new HashMap<>();
  private final Set<String> invalid = new HashSet<>();
  private Optional<InvalidValueException> badNode = Optional.empty();

  /**
   * Validates and stores a value. An invalid {@code node.name} is reported later, because it is
   * ignored when no cluster is configured.
   */
  public void set(ClusterKey<?> key, String text) throws InvalidValueException {
    try {
      store(key, text);
    } catch (InvalidValueException e) {
      if (!key.equals(ClusterKeys.NODE)) {
        throw e;
      }
      badNode = Optional.of(e);
    }
  }

  private void store(ClusterKey<?> key, String text) throws InvalidValueException {
    invalid.add(key.name());
    boolean isEmpty = text.replace(',', ' ').isBlank();
    if (isEmpty && (key.directive().required() || !key.directive().defaultValue().isEmpty())) {
      throw new InvalidValueException("must not be empty");
    }
    if (!isEmpty) {
      key.parser().read(text);
    }
    invalid.remove(key.name());
    texts.put(key.name(), isEmpty ? "" : text);
  }

  /** Whether any {@code cluster.*} directive is set. */
  public boolean isEnabled() {
    return texts.keySet().stream().anyMatch(name -> name.startsWith(ClusterKeys.PREFIX))
        || invalid.stream().anyMatch(name -> name.startsWith(ClusterKeys.PREFIX));
  }

  /** The error in {@code node.name}, if any. */
  Optional<InvalidValueException> badNode() {
    return badNode;
  }

  boolean isSet(ClusterKey<?> key) {
    return texts.containsKey(key.name());
  }

  /** Whether the directive was set to an invalid value. */
  boolean isInvalid(ClusterKey<?> key) {
    return invalid.contains(key.name());
  }

  /** The configured value or the default; empty if there is neither. */
  <T> Optional<T> find(ClusterKey<T> key) {
    String text = texts.getOrDefault(key.name(), key.directive().defaultValue());
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(key.parser().read(text));
    } catch (InvalidValueException e) {
      throw new AssertionError(key.name() + " was read before", e);
    }
  }

  <T> T get(ClusterKey<T> key) {
    return find(key).orElseThrow(() -> new IllegalStateException(key.name() + " has no value"));
  }

  /** The required directives that are not set. */
  List<ClusterKey<?>> missing() {
    DiscoveryMethod search = get(ClusterKeys.DISCOVERY);
    return ClusterKeys.ALL.stream()
        .filter(key -> !isSet(key) && !isInvalid(key) && key.appliesTo(search))
        .filter(key ->
            key.directive().required()
                || (key.equals(ClusterKeys.BOOTSTRAP) && search.hasUnknownSize()))
        .toList();
  }

  BusPorts ports() {
    return new BusPorts(
        get(ClusterKeys.PORT_MODE),
        get(ClusterKeys.BASE_PORT),
        get(ClusterKeys.MAPPER_PORT),
        get(ClusterKeys.LISTEN_MIN),
        get(ClusterKeys.LISTEN_MAX));
  }

  /** The seeds with their computed ports, so that two spellings of one node count once. */
  Set<NodeName> seeds() {
    Set<NodeName> distinct = new HashSet<>();
    find(ClusterKeys.SEEDS).orElse(List.of()).forEach(seed -> distinct.add(withPort(seed)));
    return distinct;
  }

  NodeName withPort(NodeName node) {
    BusPorts ports = ports();
    int port = ports.mode() == BusPorts.Mode.COMPUTED ? ports.computed(node).orElse(0) : 0;
    return port == 0 ? node : new NodeName(node.name(), node.host(), port);
  }

  /** The smallest {@code bootstrap-expect} that prevents two clusters from being formed. */
  int safeBootstrap() {
    return switch (get(ClusterKeys.DISCOVERY)) {
      case MANUAL -> 1;
      case STATIC -> seeds().isEmpty() ? 1 : seeds().size() / 2 + 1;
      default -> 2;
    };
  }

  int safeMinVoters() {
    return get(ClusterKeys.DISCOVERY) == DiscoveryMethod.MANUAL ? 1 : 2;
  }
}
