package io.sentinelha.it;

import io.sentinelha.group.ProcessGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Locates {@code bin/sentinel} and describes the process groups that tests start with it. */
public final class Product {

  /** Surefire runs the tests in the module's directory. */
  private static final Path LAUNCHER =
      Path.of("..", "bin", "sentinel").toAbsolutePath().normalize();

  // Command lines, in which {conf} stands for the configuration file.
  public static final List<String> SUPERVISOR = List.of(launcher(), "{conf}");
  public static final List<String> PROXY = List.of(launcher(), "proxy", "{conf}");
  public static final List<String> SERVER = List.of(launcher(), "server", "{conf}");
  public static final List<String> REDIS_SERVER = List.of("redis-server", "{conf}");
  public static final List<String> REDIS_SENTINEL = List.of("redis-server", "{conf}", "--sentinel");

  /** The settings of {@link #patientGroup}. */
  public static final int PATIENT_MILLIS = 60_000;

  public static final int REFUSED_MILLIS = 300;

  // Class data archives, as in a release: they cut each of hundreds of starts to a third.
  static {
    try {
      // The first tier starts too few processes for the training runs to pay off.
      if (!"first".equals(System.getProperty("tier"))) {
        makeArchive("run");
        makeArchive("server");
        makeArchive("ask");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Product() {}

  private static void makeArchive(String kind) throws IOException {
    CheckedCommand.run(CheckedCommand.ROOT, LAUNCHER.toString(), "--make-archive", kind);
  }

  public static String launcher() {
    return LAUNCHER.toString();
  }

  /** The command line that runs the launcher with these options for its JVM. */
  public static List<String> withJavaOptions(String options, String argument) {
    return List.of("env", "SENTINEL_JAVA_OPTS=" + options, launcher(), argument);
  }

  public static GroupBuilder group(int downAfterMillis) {
    return new GroupBuilder(downAfterMillis);
  }

  /** A group that notices a killed server at once, but never takes a stall for a failure. */
  public static GroupBuilder patientGroup() {
    return group(PATIENT_MILLIS)
        .lines(
            "sentinel connection-refused-down-after-milliseconds %s %d"
                .formatted(ProcessGroup.NAME, REFUSED_MILLIS));
  }
}
