package io.sentinelha.it.frameworks;

import java.nio.file.Path;
import java.util.List;

/**
 * How one application is configured.
 *
 * @param proxied whether it connects to a proxy, rather than with Sentinel support
 * @param recipe whether it has the settings of docs/clients.md, rather than the defaults
 * @param ports the proxy's port, or those of the supervisors
 * @param database a database that no other application uses
 * @param timed whether to keep even those default timeouts that a busy machine can exceed
 * @param log the file for the output of its processes
 */
record ApplicationSetup(
    boolean proxied, boolean recipe, List<Integer> ports, int database, boolean timed, Path log) {

  static final String HOST = "127.0.0.1";

  /** Long enough for a busy worker to be in a job at almost any moment. */
  static final int JOB_MILLIS = 170;
}
