package io.sentinelha.core.engine;

import java.util.List;
import java.util.stream.Stream;

/** Reads the {@code name=value} fields of the state file and of a summary. */
final class NamedFields {
  private NamedFields() {}

  /** The values of the fields that begin with this prefix. */
  static Stream<String> values(List<String> fields, String prefix) {
    return fields.stream().filter(f -> f.startsWith(prefix)).map(f -> f.substring(prefix.length()));
  }
}
