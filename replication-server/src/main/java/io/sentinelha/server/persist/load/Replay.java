package io.sentinelha.server.persist.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.server.Client;
import io.sentinelha.server.engine.Engine;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes AOF commands and handles their errors. As in Redis, a failed command is logged and
 * skipped. Errors that would corrupt the data, such as a failed SELECT, abort the load.
 */
final class Replay {

  private static final Logger log = LoggerFactory.getLogger(Replay.class);
  private static final int MOST_TOLD = 100;
  private static final String NO_DATABASE = "ERR DB index is out of range";

  private final Engine engine;
  private final Client client;
  private final Path path;
  private long refused;

  Replay(Engine engine, Client client, Path path) {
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
          place(args, offset) + " is unknown, or has a wrong number of arguments");
    }
    if (client.reply().errors() == errors) {
      return;
    }
    String reason = new String(client.reply().lastError(), ISO_8859_1);
    boolean broken = engine.stats().unexpectedErrors != unexpected;
    if (broken || reason.equals(NO_DATABASE) || endsAtErrors()) {
      throw new IOException(place(args, offset) + " fails: " + reason);
    }
    engine.stats().unexpectedErrors++;
    if (++refused <= MOST_TOLD) {
      log.error("== CRITICAL == {} failed and was skipped: {}", place(args, offset), reason);
    }
  }

  private String place(Args args, long offset) {
    return path + ": the command '" + args.printed(0) + "' at offset " + offset;
  }

  private boolean endsAtErrors() {
    Setting behaviour = engine.settings().find("propagation-error-behavior");
    return behaviour != null && behaviour.get().equals("panic");
  }

  /** Logs the number of failed commands at the end of the file. */
  void end() {
    if (refused > 0) {
      log.error("{}: {} commands failed while it was loaded", path, refused);
    }
  }
}
