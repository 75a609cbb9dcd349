package io.sentinelha.proxy.config;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lowers {@code maxclients} to what the limit on open files allows, as Redis does. */
public final class ClientLimit {
  private static final Logger log = LoggerFactory.getLogger(ClientLimit.class);

  /** For the JVM, the event loops and the metrics endpoint. */
  private static final int RESERVED_FILES = 128;

  /** For the ports of one master, and the connections to its servers and supervisors. */
  private static final int FILES_PER_MASTER = 16;

  private ClientLimit() {}

  public static long of(ProxyConfig config) {
    return of(
        config,
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
            ? system.getMaxFileDescriptorCount()
            : -1);
  }

  /** A negative number of files stands for no limit. */
  public static long of(ProxyConfig config, long files) {
    long wanted = config.maxClients.value();
    long reserved = RESERVED_FILES + (long) FILES_PER_MASTER * config.masters.size();
    if (files < 0 || 2 * wanted + reserved <= files) {
      return wanted;
    }
    long possible = Math.max(1, (files - reserved) / 2);
    log.warn(
        "maxclients is lowered from {} to {}, because the process may open only {} files. Raise"
            + " 'ulimit -n' to {}",
        wanted,
        possible,
        files,
        2 * wanted + reserved);
    return possible;
  }
}
