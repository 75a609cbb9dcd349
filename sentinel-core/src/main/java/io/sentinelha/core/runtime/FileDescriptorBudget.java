package io.sentinelha.core.runtime;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lowers maxclients to fit the file descriptor limit. Some descriptors are reserved for links and
 * the state file, because a supervisor that cannot save cannot vote.
 */
final class FileDescriptorBudget {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  /** For the JVM, the state file, the listeners and the peers. */
  private static final int RESERVED = 128;

  /** Two for each data node of a usual group. */
  private static final int RESERVED_PER_MASTER = 8;

  private FileDescriptorBudget() {}

  /** The number of clients to allow: at least 1, and at most {@code wanted}. */
  static int clients(long wanted, int masters) {
    long allowed = clients(wanted, masters, limit());
    if (allowed < wanted) {
      log.warn(
          "maxclients is {} instead of {}: the open file limit is too low; raise ulimit -n",
          allowed,
          wanted);
    }
    return (int) allowed;
  }

  static long clients(long wanted, int masters, long limit) {
    long free = limit - RESERVED - (long) RESERVED_PER_MASTER * masters;
    return Math.min(Math.min(wanted, Integer.MAX_VALUE), Math.max(1, free));
  }

  static long limit() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }
}
