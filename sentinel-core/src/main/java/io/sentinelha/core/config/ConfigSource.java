package io.sentinelha.core.config;

import io.sentinelha.core.config.cluster.Variables;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The inputs of a supervisor's configuration: file, command line, standard input and environment.
 *
 * @param file the main file as the operator named it; may be empty only with a {@code
 *     stateDirectory}
 * @param workingDirectory the base of relative paths
 * @param arguments the options after the file: {@code --name value ...}, and {@code -} (first or
 *     last) to read lines from {@code stdin}. They override the file and are never written to it
 * @param stdin read once, and only if an argument asks for it
 * @param stateDirectory if present, state is saved there and the main file is never written
 * @param variables cluster settings from the environment. They override the file, are overridden by
 *     the arguments, and are never written to the file
 */
public record ConfigSource(
    Optional<String> file,
    Path workingDirectory,
    List<String> arguments,
    InputStream stdin,
    Optional<Path> stateDirectory,
    Variables variables) {

  public ConfigSource {
    workingDirectory = workingDirectory.toAbsolutePath().normalize();
    arguments = List.copyOf(arguments);
  }

  /** A source with only a file, relative to the working directory of this process. */
  public static ConfigSource of(String file) {
    return of(Optional.of(file));
  }

  private static ConfigSource of(Optional<String> file) {
    return new ConfigSource(
        file,
        Path.of(""),
        List.of(),
        InputStream.nullInputStream(),
        Optional.empty(),
        Variables.NONE);
  }

  /**
   * Parses arguments as {@code redis-sentinel} does: a file, unless the first argument begins with
   * a dash, then options. {@code --sentinel} may appear anywhere.
   */
  public static ConfigSource fromArguments(List<String> arguments) {
    boolean hasFile = !arguments.isEmpty() && !arguments.get(0).startsWith("-");
    ConfigSource source = of(hasFile ? Optional.of(arguments.get(0)) : Optional.empty());
    return source.withArguments(hasFile ? arguments.subList(1, arguments.size()) : arguments);
  }

  public ConfigSource withArguments(List<String> value) {
    return new ConfigSource(file, workingDirectory, value, stdin, stateDirectory, variables);
  }

  public ConfigSource withWorkingDirectory(Path value) {
    return new ConfigSource(file, value, arguments, stdin, stateDirectory, variables);
  }

  public ConfigSource withStdin(InputStream value) {
    return new ConfigSource(file, workingDirectory, arguments, value, stateDirectory, variables);
  }

  public ConfigSource withStateDirectory(Path value) {
    return new ConfigSource(
        file, workingDirectory, arguments, stdin, Optional.of(value), variables);
  }

  public ConfigSource withEnvironment(Map<String, String> value) {
    return new ConfigSource(
        file, workingDirectory, arguments, stdin, stateDirectory, Variables.of(value));
  }
}
