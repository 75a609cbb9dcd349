package io.sentinelha.core.command;

import java.util.List;
import java.util.function.Consumer;

/** The information and operations of the supervisor process that commands use. */
public interface ProcessAccess {

  /**
   * What does not change while the process runs.
   *
   * @param runId 40 characters, new at each start
   * @param deniesScriptChanges whether deny-scripts-reconfig is on
   */
  record Facts(
      String version, String runId, int port, String configFile, boolean deniesScriptChanges) {}

  Facts facts();

  long maxClients();

  /** debug, verbose, notice, warning or nothing. */
  String logLevel();

  /** Changes the log level, which is saved with the configuration. */
  void setLogLevel(String level);

  /** Sets a directive in the configuration file at the next save. */
  void setDirective(String directive, String value);

  /** Whether the path is an executable file. */
  boolean canRun(String path);

  /** Reports, on any thread, whether a host name resolves. */
  void lookUp(String name, Consumer<Boolean> then);

  /** The running and queued scripts. */
  List<PendingScript> scripts();

  /** Starts an orderly shutdown and returns at once. */
  void shutDown();
}
