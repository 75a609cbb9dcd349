package io.sentinelha.cli.hook;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.InvalidValueException;
import io.sentinelha.resp.lines.IoReason;
import io.sentinelha.resp.lines.StatementReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the last value of each directive from the configuration of a Redis or Valkey server. An
 * invalid line or a missing include is left for the server to report: it must not keep a hook from
 * stopping a server that runs.
 */
final class ServerDirectives implements StatementReader.Listener, StatementReader.Source {

  private final Map<String, String> values = new HashMap<>();
  private final StatementReader reader = new StatementReader(this, Integer.MAX_VALUE, this);
  private Path directory = Path.of(".");

  private ServerDirectives() {}

  /** {@code replicaof} has all of its arguments, and every other directive the first. */
  static Map<String, String> read(Path config) {
    ServerDirectives directives = new ServerDirectives();
    directives.reader.read(config, config.toString(), linesOf(config));
    return directives.values;
  }

  @Override
  public void onStatement(String file, int line, String name, List<String> arguments) {
    List<String> texts = arguments.stream().map(ConfigTokens::toAnyText).toList();
    if (texts.isEmpty()) {
      return;
    }
    switch (name) {
      case "include" -> include(texts.get(0));
      case "dir" -> {
        // The server changes its working directory at each such line.
        directory = directory.resolve(texts.get(0));
        values.put(name, directory.toString());
      }
      case "replicaof", "slaveof" -> values.put("replicaof", String.join(" ", texts));
      default -> values.put(name.replace("min-slaves-", "min-replicas-"), texts.get(0));
    }
  }

  private void include(String wanted) {
    try {
      reader.include(directory, wanted);
    } catch (InvalidValueException e) {
      return; // Such as a cycle.
    }
  }

  @Override
  public void onInvalidLine(String file, int line, String rule) {}

  @Override
  public List<String> lines(Path included) {
    return Files.exists(included) ? linesOf(included) : List.of();
  }

  @Override
  public Path locate(Path base, String name) {
    return base.resolve(name); // Not normalized, because ".." may follow a symbolic link.
  }

  @Override
  public long maxIncludedBytes() {
    return Long.MAX_VALUE;
  }

  private static List<String> linesOf(Path file) {
    try {
      return ConfigLines.read(file);
    } catch (IOException e) {
      throw new CommandFailedException(file + " " + IoReason.unreadable(e));
    }
  }
}
