package io.sentinelha.server.persist.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.DataEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes AOF commands and handles their errors. A command that cannot be run aborts the load,
 * unless the operator allows gaps. Errors that would corrupt other data, such as a failed SELECT,
 * always do.
 */
final class AofReplayer {

  private static final Logger log = LoggerFactory.getLogger(AofReplayer.class);
  private static final int MAX_LOGGED = 100;
  private static final String NO_DATABASE = "ERR DB index is out of range";

  private final DataEngine engine;
  private final ServerClient client;
  private final Path path;
  private final Runnable onSkip;
  private long failures;

  /** The errors of the running command, or of the commands of its transaction. */
  private final List<Failure> errors = new ArrayList<>();

  private record Failure(String command, String reason) {}

  AofReplayer(DataEngine engine, ServerClient client, Path path, Runnable onSkip) {
    this.engine = engine;
    this.client = client;
    this.path = path;
    this.onSkip = onSkip;
    client.reply().onError(this::recordError);
  }

  /**
   * Executes one command.
   *
   * @param offset the file offset of the command, or of its transaction
   * @throws IOException if the load must be aborted
   */
  void run(Args args, long offset) throws IOException {
    errors.clear();
    long unexpected = engine.stats().unexpectedErrors;
    if (!engine.executor().replay(client, args)) {
      errors.add(
          new Failure(
              args.forErrorMessage(0), "it is unknown, or has a wrong number of arguments"));
    }
    boolean isBroken = engine.stats().unexpectedErrors != unexpected;
    for (Failure each : errors) {
      String problem =
          "%s: the command '%s' at offset %s fails: %s"
              .formatted(path, each.command(), offset, each.reason());
      if (isBroken
          || each.reason().equals(NO_DATABASE)
          || isSet("propagation-error-behavior", "panic")) {
        throw new IOException(problem);
      }
      skip(problem);
    }
  }

  private void recordError() {
    Command command = client.running();
    errors.add(
        new Failure(
            command == null ? "exec" : command.fullName(),
            new String(client.reply().lastError(), ISO_8859_1)));
  }

  private void skip(String problem) throws IOException {
    if (!isSet(AofCommandLoader.ALLOW_GAPS, "yes")) {
      throw new IOException(
          problem
              + ". Load the file with the server that wrote it, or set '"
              + AofCommandLoader.ALLOW_GAPS
              + " yes' to start without the data of such commands");
    }
    onSkip.run();
    engine.stats().unexpectedErrors++;
    if (++failures <= MAX_LOGGED) {
      log.error("== CRITICAL == {}. It was skipped", problem);
    }
  }

  private boolean isSet(String directive, String value) {
    Setting setting = engine.settings().find(directive);
    return setting != null && setting.get().equals(value);
  }

  /** At the end of the file, discards an unfinished transaction and logs the failures. */
  void end() {
    engine.transactions().discard(client);
    if (failures > 0) {
      log.error("{}: {} commands failed while it was loaded", path, failures);
    }
  }
}
