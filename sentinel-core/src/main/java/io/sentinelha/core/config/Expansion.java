package io.sentinelha.core.config;

import java.nio.file.Path;
import java.util.List;

/**
 * All statements of a configuration in reading order, with includes expanded.
 *
 * @param faults syntax errors and failed {@code include} and {@code dir} directives
 * @param directory the final value of {@code dir}
 */
record Expansion(List<Statement> statements, List<Fault> faults, Path directory) {

  /** An error with its {@code position} and {@code blame}, as defined in {@link Statement}. */
  record Fault(int position, int blame, Problem problem) {}
}
