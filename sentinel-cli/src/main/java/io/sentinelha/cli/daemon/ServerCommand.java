package io.sentinelha.cli.daemon;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.logging.LoggingSetup;
import io.sentinelha.cli.version.Version;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.config.ServerSettings.LogFormat;
import io.sentinelha.core.config.ServerSettings.LogLevel;
import io.sentinelha.core.config.ServerSettings.LogTimestampFormat;
import io.sentinelha.core.config.ServerSettings.Supervision;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.server.DataServer;
import io.sentinelha.server.ScratchServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.server.config.ServerConfigException;
import io.sentinelha.server.warmup.ReplicaWarmUp;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code server} command: runs the bundled data server until it is shut down. */
@Command(
    name = "server",
    mixinStandardHelpOptions = true,
    description = {
      "Runs the bundled data server, an in-memory server that speaks the Redis protocol.",
      "",
      "FILE is a redis.conf. Most directives that this server does not implement are accepted"
          + " without effect; 'sentinel check-config' shows which are ignored or rejected. Arguments"
          + " after FILE override its directives, in the form --name value ..."
    },
    parameterListHeading = "%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:clean shutdown",
      "1:the configuration is invalid, or an address cannot be bound",
      "2:invalid command line"
    },
    footerHeading = "%nExamples:%n",
    footer = {"  sentinel server", "  sentinel server redis.conf --port 6380 --maxclients 100"})
public final class ServerCommand implements Callable<Integer> {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  @Parameters(
      paramLabel = "[FILE] [--directive value ...]",
      arity = "0..*",
      description = "The configuration file, and directives that override its lines.")
  private List<String> arguments = new ArrayList<>();

  @Override
  public Integer call() throws InterruptedException {
    RecordingStdin input = new RecordingStdin();
    ServerConfig config = ServerConfig.of(arguments, input);
    if (config.word("daemonize").filter("yes"::equalsIgnoreCase).isPresent()
        && !Daemonizer.isChild()) {
      return Daemonizer.start("server", arguments, List.of(), input);
    }
    Path directory = Path.of(config.word("dir").orElse(""));
    LoggingSetup.configure(logging(config), directory, "server");
    config.word(MemoryShares.DIRECTIVE).ifPresent(ServerCommand::lowerMemoryLimit);
    CountDownLatch end = new CountDownLatch(1);
    AtomicInteger status = new AtomicInteger();
    try (DataServer server = start(config, end, status);
        PidFile pidFile = PidFile.write(directory, config.word("pidfile").orElse(""));
        ReplicaWarmUp warmUp =
            new ReplicaWarmUp(
                server::needsWarmUp, ScratchServer::start, ReplicaWarmUp.Pace.USUAL)) {
      log.info(
          "Sentinel HA {} server, PID: {}, port {}",
          Version.text(),
          ProcessHandle.current().pid(),
          server.port());
      logMemory();
      pidFile.path().ifPresent(path -> log.debug("The process id is in {}", path));
      Daemonizer.reportStarted();

      SystemdNotifier systemd =
          SystemdNotifier.of(parse(config.word("supervised").orElse("no"), Supervision.NO));
      server.whenLoaded(() -> {
        log.info("Ready to accept connections");
        systemd.ready("Ready to accept connections");
        warmUp.start();
      });
      end.await();
      systemd.stopping();
    }
    log.info("ready to exit, bye bye...");
    return status.get();
  }

  private static void lowerMemoryLimit(String text) {
    long bytes;
    try {
      bytes = LongSetting.bytes(text);
    } catch (IllegalArgumentException e) {
      return; // The server rejects it when it starts, and names the line.
    }
    if (bytes >= MemoryShares.MIN_LIMIT_BYTES) {
      MemoryShares.lowerProcessLimit(bytes);
    }
  }

  private static void logMemory() {
    MemoryShares shares = MemoryShares.ofProcess();
    log.info(
        "Memory: at most {} MB of data, in a heap of {} MB and {} MB of direct memory",
        shares.dataset() >> 20,
        shares.heap() >> 20,
        shares.direct() >> 20);
    if (!MemoryShares.isSumBounded()) {
      log.info(
          "Their sum is not fitted to the container or the machine, because the JVM was sized by"
              + " hand, or the memory limit is unknown or below 230 MB. Leave room for both and"
              + " 105 MB more");
    }
  }

  /** A signal can come as soon as the port is open. As in Redis, it waits for the start to end. */
  @SuppressWarnings("FutureReturnValueIgnored") // The server logs a shutdown that fails.
  private static void acceptSignals(CompletableFuture<DataServer> started) {
    GracefulShutdown.PROCESS.registerSignalHandlers(
        () -> started.thenAccept(DataServer::requestEnd),
        () -> started.thenAccept(DataServer::requestEndOnInterrupt));
  }

  /** Invalid values fall back to defaults here; the server rejects them when it starts. */
  private static ServerSettings.Logging logging(ServerConfig config) {
    return new ServerSettings.Logging(
        config.word("loglevel").map(ServerCommand::level).orElse(LogLevel.NOTICE),
        config.word("logfile").orElse(""),
        config.word("syslog-enabled").filter("yes"::equalsIgnoreCase).isPresent(),
        config.word("syslog-ident").orElse("redis"),
        config.word("syslog-facility").orElse("local0"),
        parse(config.word("log-format").orElse(""), LogFormat.LEGACY),
        parse(config.word("log-timestamp-format").orElse(""), LogTimestampFormat.LEGACY));
  }

  private static LogLevel level(String word) {
    return parse(word, LogLevel.NOTICE);
  }

  private static <E extends Enum<E>> E parse(String name, E fallback) {
    return Arrays.stream(fallback.getDeclaringClass().getEnumConstants())
        .filter(value -> value.name().equalsIgnoreCase(name))
        .findFirst()
        .orElse(fallback);
  }

  private static DataServer start(ServerConfig config, CountDownLatch end, AtomicInteger status) {
    CompletableFuture<DataServer> started = new CompletableFuture<>();
    acceptSignals(started);
    try {
      DataServer server =
          DataServer.start(
              config,
              code -> {
                status.set(code);
                end.countDown();
              },
              word -> LoggingSetup.level(level(word)));
      started.complete(server);
      return server;
    } catch (ServerConfigException e) {
      throw CommandFailedException.invalidConfig(e.getMessage());
    } catch (ListenException e) {
      throw CommandFailedException.cannotStart(e.getMessage());
    }
  }
}
