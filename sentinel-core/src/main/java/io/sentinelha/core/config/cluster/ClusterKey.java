package io.sentinelha.core.config.cluster;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.resp.lines.InvalidValueException;

/** A cluster directive together with the parser for its value. */
public record ClusterKey<T>(Directive directive, ClusterValueParser<T> parser) {

  /** Parses and validates a value. */
  @FunctionalInterface
  interface ClusterValueParser<T> {
    T read(String text) throws InvalidValueException;
  }

  String name() {
    return directive.name();
  }

  /** Whether it has an effect with this discovery method. */
  boolean appliesTo(DiscoveryMethod method) {
    return discoveryMethod().isEmpty() || discoveryMethod().equals(method.configName());
  }

  /** The discovery method that it belongs to, which is the middle part of its name; or empty. */
  String discoveryMethod() {
    String[] parts = name().split("\\.", -1);
    return parts.length > 2 ? parts[1] : "";
  }
}
