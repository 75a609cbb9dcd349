package io.sentinelha.bench.support;

import java.util.List;
import picocli.CommandLine.Option;

/** The --peer option, which puts another server, such as Valkey, in the place of redis-server. */
public final class PeerProgram {

  private static final String DEFAULT = "redis-server";

  @Option(
      names = "--peer",
      paramLabel = "PROGRAM",
      description = "The redis-server or valkey-server to run as 'redis'.")
  private String program = DEFAULT;

  public String path() {
    return RunDirectories.program(program);
  }

  /** Returns the command lines with the chosen program in the place of redis-server. */
  public List<List<String>> substitute(List<List<String>> commands) {
    return commands.stream()
        .map(words -> words.stream().map(word -> word.equals(DEFAULT) ? path() : word).toList())
        .toList();
  }
}
