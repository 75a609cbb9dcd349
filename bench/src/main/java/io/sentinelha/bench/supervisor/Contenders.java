package io.sentinelha.bench.supervisor;

import io.sentinelha.group.ProcessGroup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Builds the command lines of the supervisors and data servers under comparison. */
final class Contenders {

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

  private Contenders() {}

  static boolean isRedis(String name) {
    return name.equals(REDIS);
  }

  /** Returns a contender's command. In {@code ours}, {@code {conf}} is the configuration file. */
  static List<String> command(String name, String ours) {
    return isRedis(name)
        ? List.of("redis-server", "{conf}", "--sentinel")
        : List.of(absolute(ours).split(" "));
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
    List<String> bundled = List.of(absolute(ours).split(" "));
    return switch (servers) {
      case REDIS -> ProcessGroup.REDIS_SERVERS;
      case OURS -> Collections.nCopies(ProcessGroup.NODES, bundled);
      case MIXED -> {
        List<List<String>> all = new ArrayList<>(ProcessGroup.REDIS_SERVERS);
        for (int i = 0; i < ProcessGroup.NODES; i += 2) {
          all.set(i, bundled);
        }
        yield List.copyOf(all);
      }
    };
  }

  static Path recording(Path conf) {
    return conf.resolveSibling("recording");
  }

  /** The supervisor runs in a folder of its own, so a relative program must be made absolute. */
  private static String absolute(String command) {
    int blank = command.indexOf(' ');
    String program = blank < 0 ? command : command.substring(0, blank);
    return program.indexOf('/') > 0
        ? Path.of(program).toAbsolutePath() + command.substring(program.length())
        : command;
  }
}
