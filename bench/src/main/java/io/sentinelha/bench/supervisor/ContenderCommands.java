package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.group.ProcessGroup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Builds the command lines of the supervisors and data servers under comparison. */
final class ContenderCommands {

  private static final String REDIS = "redis";

  /** The kind of data nodes in a group. */
  enum Servers {
    OURS,
    REDIS,
    /** Alternating, starting with the bundled server. */
    MIXED
  }

  /**
   * Sentinel HA with the flight recorder writing to {@code recording} next to its configuration.
   */
  static final String RECORDED = "recorded";

  private ContenderCommands() {}

  /** Returns a contender's command. In {@code ours}, {@code {conf}} is the configuration file. */
  static List<String> command(String name, String ours) {
    return name.equals(REDIS)
        ? List.of("redis-server", "{conf}", "--sentinel")
        : RunDirectories.command(ours);
  }

  static List<String> command(String name, String ours, Path conf) {
    List<String> words = new ArrayList<>();
    command(name, ours).forEach(word -> words.add(word.replace("{conf}", conf.toString())));
    if (name.equals(RECORDED)) {
      words.addAll(List.of("--record", recording(conf).toString()));
    }
    return words;
  }

  /** Returns the commands of a group's data nodes; {@code ours} runs the bundled server. */
  static List<List<String>> servers(Servers servers, String ours) {
    List<String> bundled = RunDirectories.command(ours);
    return switch (servers) {
      case REDIS -> ProcessGroup.REDIS_SERVERS;
      case OURS -> Collections.nCopies(ProcessGroup.NODES, bundled);
      case MIXED -> List.of(bundled, ProcessGroup.REDIS_SERVERS.get(1), bundled);
    };
  }

  static Path recording(Path conf) {
    return conf.resolveSibling("recording");
  }
}
