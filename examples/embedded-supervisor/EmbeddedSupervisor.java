import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.core.runtime.SupervisorObserver;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Runs a supervisor inside an application and prints its events, until a client sends SHUTDOWN.
 *
 * <pre>java -cp sentinel-cli/target/sentinel.jar \
 *     examples/embedded-supervisor/EmbeddedSupervisor.java sentinel.conf</pre>
 *
 * <p>In a Maven project, depend on {@code io.sentinelha:sentinel-core}. It logs through SLF4J.
 */
public final class EmbeddedSupervisor implements SupervisorObserver, Supervisor.Owner {

  private final CountDownLatch stop = new CountDownLatch(1);

  public static void main(String[] args) throws Exception {
    if (args.length != 1) {
      System.err.println("usage: EmbeddedSupervisor SENTINEL_CONF");
      System.exit(2);
    }
    // The supervisor saves its state in this file, so the file must be writable.
    ConfigFile config = ConfigFile.open(ConfigSource.of(args[0]), Supervisor::newId);
    EmbeddedSupervisor application = new EmbeddedSupervisor();
    try (Supervisor supervisor = Supervisor.start(config, application, application)) {
      System.out.println("monitoring " + supervisor.view().primaries().keySet());
      application.stop.await();
    }
  }

  /** Called on the supervisor's threads: hand slow work to an executor. */
  @Override
  public void onNotice(Notice notice) {
    if (notice.isPublished()) {
      System.out.println(notice.event() + " " + notice.details());
    }
  }

  @Override
  public String version() {
    return "example";
  }

  @Override
  public void shutDown() {
    stop.countDown();
  }

  /** Called after a broken invariant, when the supervisor must not continue to vote. */
  @Override
  public IntConsumer exit() {
    return Runtime.getRuntime()::halt;
  }

  /** Ignores CONFIG SET loglevel, because the application configures its own logging. */
  @Override
  public Consumer<ServerSettings.LogLevel> logLevel() {
    return level -> {};
  }
}
