package io.sentinelha.core.config;

import java.nio.file.Path;
import java.util.List;

/**
 * All statements of a configuration in reading order, with includes expanded.
 *
 * @param faults syntax errors and failed {@code include} and {@code dir} directives
 * @param directory the final value of {@code dir}
 */
record ExpandedConfig(List<ConfigStatement> statements, List<Fault> faults, Path directory) {

  /**
   * An error with its {@code position} and {@code responsibleLine}, as defined in {@link
   * ConfigStatement}.
   */
  record Fault(int position, int responsibleLine, Problem problem) {}
}
