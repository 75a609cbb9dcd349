package io.sentinelha.server.persist.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.DataEngine;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes AOF commands and handles their errors. As in Redis, a failed command is logged and
 * skipped. Errors that would corrupt the data, such as a failed SELECT, abort the load.
 */
final class AofReplayer {

  private static final Logger log = LoggerFactory.getLogger(AofReplayer.class);
  private static final int MAX_LOGGED = 100;
  private static final String NO_DATABASE = "ERR DB index is out of range";

  private final DataEngine engine;
  private final ServerClient client;
  private final Path path;
  private long failures;

  AofReplayer(DataEngine engine, ServerClient client, Path path) {
    this.engine = engine;
    this.client = client;
    this.path = path;
  }

  /**
   * Executes one command.
   *
   * @param offset the file offset of the command, or of its transaction
   * @throws IOException if the load must be aborted
   */
  void run(Args args, long offset) throws IOException {
    long errors = client.reply().errors();
    long unexpected = engine.stats().unexpectedErrors;
    if (!engine.executor().replay(client, args)) {
      throw new IOException(
          location(args, offset) + " is unknown, or has a wrong number of arguments");
    }
    if (client.reply().errors() == errors) {
      return;
    }
    String reason = new String(client.reply().lastError(), ISO_8859_1);
    boolean broken = engine.stats().unexpectedErrors != unexpected;
    if (broken || reason.equals(NO_DATABASE) || abortsOnError()) {
      throw new IOException(location(args, offset) + " fails: " + reason);
    }
    engine.stats().unexpectedErrors++;
    if (++failures <= MAX_LOGGED) {
      log.error("== CRITICAL == {} failed and was skipped: {}", location(args, offset), reason);
    }
  }

  private String location(Args args, long offset) {
    return path + ": the command '" + args.forErrorMessage(0) + "' at offset " + offset;
  }

  private boolean abortsOnError() {
    Setting behaviour = engine.settings().find("propagation-error-behavior");
    return behaviour != null && behaviour.get().equals("panic");
  }

  /** Logs the number of failed commands at the end of the file. */
  void end() {
    if (failures > 0) {
      log.error("{}: {} commands failed while it was loaded", path, failures);
    }
  }
}
