package io.sentinelha.server.config;

import java.util.List;

/** Thrown when the data server's configuration is invalid. */
public final class ServerConfigException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  ServerConfigException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  /** For a single error, such as a valid setting that fails when it is applied. */
  public static ServerConfigException of(String problem) {
    return new ServerConfigException(List.of(problem));
  }

  /** All errors, each with file, line, directive and reason. */
  public List<String> problems() {
    return problems;
  }
}
