package io.sentinelha.it;

import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.ProcessGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Locates {@code bin/sentinel} and describes the process groups that tests start with it. */
public final class Product {

  /** Surefire runs the tests in the module's directory. */
  private static final Path LAUNCHER =
      Path.of("..", "bin", "sentinel").toAbsolutePath().normalize();

  private static final int FAILOVER_TIMEOUT_MILLIS = 10_000;
  private static final int SUPERVISORS = 3;

  // Class data archives, as in a release: they cut each of hundreds of starts to a third.
  static {
    try {
      // The first tier starts too few processes for the training runs to pay off.
      if (!"first".equals(System.getProperty("tier"))) {
        makeArchive("run");
        makeArchive("server");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Product() {}

  /** Retries once: the archive only speeds up starts, and a failure here would fail every test. */
  private static void makeArchive(String kind) throws IOException {
    try {
      CheckedCommand.run(CheckedCommand.ROOT, LAUNCHER.toString(), "--make-archive", kind);
    } catch (IOException first) {
      System.err.println("retrying after: " + first.getMessage());
      CheckedCommand.run(CheckedCommand.ROOT, LAUNCHER.toString(), "--make-archive", kind);
    }
  }

  public static String launcher() {
    return LAUNCHER.toString();
  }

  /** Three Sentinel HA supervisors and three redis-server nodes. */
  public static ProcessGroup.Setup group(int downAfterMillis) {
    return group(downAfterMillis, List.of(), Optional.empty());
  }

  public static ProcessGroup.Setup group(
      int downAfterMillis, List<String> moreLines, Optional<GroupSettings.Secrets> secrets) {
    return group(downAfterMillis, ProcessGroup.REDIS_SERVERS, moreLines, secrets);
  }

  /**
   * Three Sentinel HA supervisors and the given data servers.
   *
   * @param servers as in {@link ProcessGroup.Setup}
   */
  public static ProcessGroup.Setup group(int downAfterMillis, List<List<String>> servers) {
    return group(downAfterMillis, servers, List.of(), Optional.empty());
  }

  public static ProcessGroup.Setup group(
      int downAfterMillis,
      List<List<String>> servers,
      List<String> moreLines,
      Optional<GroupSettings.Secrets> secrets) {
    List<String> supervisor = List.of(launcher(), "{conf}");
    return new ProcessGroup.Setup(
        Collections.nCopies(SUPERVISORS, supervisor),
        servers,
        downAfterMillis,
        FAILOVER_TIMEOUT_MILLIS,
        moreLines,
        secrets);
  }
}
