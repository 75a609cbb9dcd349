package io.sentinelha.core.command;

import java.util.List;
import java.util.function.Consumer;

/** What commands may ask of the process that they run in. */
public interface Host {

  /** The software's own version. */
  String version();

  /** 40 characters, new at each start. */
  String runId();

  int port();

  /** Connections that are accepted at a time. */
  long mostClients();

  /** Where the configuration was read from. */
  String configFile();

  /** How long the process has run. */
  long uptimeSeconds();

  /** debug, verbose, notice, warning or nothing. */
  String logLevel();

  /** Changes the log level, to one of those words; it is saved with the configuration. */
  void setLogLevel(String level);

  /** Has the next save of the configuration say this in a line of its own. */
  void setLine(String directive, String value);

  /** Whether scripts cannot be changed while it runs. */
  boolean keepsScripts();

  /** Whether something stands at that path that can be run. */
  boolean canRun(String path);

  /** Finds out whether a host name leads anywhere; answers on any thread. */
  void lookUp(String name, Consumer<Boolean> then);

  /** The scripts that run or wait. */
  List<PendingScript> scripts();

  /** Ends the process in good order; returns at once. */
  void shutDown();
}
