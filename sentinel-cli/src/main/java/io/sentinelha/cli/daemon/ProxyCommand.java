package io.sentinelha.cli.daemon;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.logging.LoggingSetup;
import io.sentinelha.cli.version.Version;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.config.ServerSettings.LogFormat;
import io.sentinelha.core.config.ServerSettings.LogLevel;
import io.sentinelha.core.config.ServerSettings.LogTimestampFormat;
import io.sentinelha.core.config.ServerSettings.Supervision;
import io.sentinelha.metrics.HttpEndpoint;
import io.sentinelha.proxy.ProxyServer;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.proxy.config.ProxyConfigException;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code proxy} command: runs a proxy until SIGTERM or SIGINT. */
@Command(
    name = "proxy",
    mixinStandardHelpOptions = true,
    description = {
      "Runs a proxy: one address for clients, which keep their connections through a switchover.",
      "",
      "Arguments after FILE override its directives, in the form --name value ..."
    },
    parameterListHeading = "%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:clean shutdown",
      "1:the configuration is invalid, or an address cannot be bound",
      "2:invalid command line"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  sentinel proxy --port 6379 --master mymaster --sentinels s1:26379,s2:26379",
      "  sentinel proxy proxy.conf --bind 0.0.0.0 --metrics-port 9122"
    })
public final class ProxyCommand implements Callable<Integer> {
  private static final Logger log = LoggerFactory.getLogger("sentinel");

  /** Below the unit's TimeoutStartSec, so that systemd spares a proxy that awaits supervisors. */
  private static final long START_SECONDS = 30;

  private enum Signal {
    LISTENING,
    STILL_WAITING,
    RELOAD,
    STOP
  }

  @Parameters(
      paramLabel = "[FILE] [--directive value ...]",
      arity = "0..*",
      description = "The configuration file, and directives that override its lines.")
  private List<String> arguments = new ArrayList<>();

  @Override
  public Integer call() throws InterruptedException {
    try {
      run(ProxyConfig.of(arguments));
    } catch (ProxyConfigException e) {
      throw CommandFailedException.invalidConfig(e.getMessage());
    } catch (IOException e) {
      throw CommandFailedException.cannotStart(e.getMessage());
    }
    log.info("ready to exit, bye bye...");
    return 0;
  }

  private void run(ProxyConfig config)
      throws ProxyConfigException, IOException, InterruptedException {
    LogLevel level = LogLevel.valueOf(config.logLevel().toUpperCase(Locale.ROOT));
    LoggingSetup.configure(
        new ServerSettings.Logging(
            level,
            config.logFile(),
            false,
            "proxy",
            "local0",
            LogFormat.valueOf(config.logFormat().toUpperCase(Locale.ROOT)),
            LogTimestampFormat.valueOf(config.logTimestampFormat().toUpperCase(Locale.ROOT))),
        Path.of(""),
        "proxy");
    BlockingQueue<Signal> signals = new LinkedBlockingQueue<>();
    try {
      SignalHandlers.install("HUP", () -> signals.add(Signal.RELOAD));
    } catch (ReflectiveOperationException e) {
      log.warn("SIGHUP will not reload the configuration: {}", e.toString());
    }
    Optional<HttpEndpoint> http = Optional.empty();
    try (ProxyServer proxy = ProxyServer.start(config)) {
      http = openHttp(config, proxy, true);
      Runnable stop = () -> signals.add(Signal.STOP);
      GracefulShutdown.PROCESS.registerSignalHandlers(stop, stop);
      log.info("Sentinel HA {} proxy, PID: {}", Version.text(), ProcessHandle.current().pid());
      SystemdNotifier systemd = SystemdNotifier.of(Supervision.AUTO);
      var listening = proxy.listening();
      var _ = listening.whenComplete((open, failure) -> signals.add(Signal.LISTENING));
      CompletableFuture.delayedExecutor(START_SECONDS, TimeUnit.SECONDS)
          .execute(() -> signals.add(Signal.STILL_WAITING));
      for (Signal signal; (signal = signals.poll(1, TimeUnit.SECONDS)) != Signal.STOP; ) {
        if (signal == Signal.RELOAD) {
          reload(proxy);
        } else if (signal == Signal.LISTENING) {
          throwIfFailed(listening);
          log.info("Ready to accept connections");
          systemd.ready("Ready to accept connections");
        } else if (signal == Signal.STILL_WAITING && !listening.isDone()) {
          log.warn("Some ports are still closed: no supervisor has named their master");
          systemd.ready("Waiting for a supervisor to name the master");
        }
        http = http.isPresent() ? http : openHttp(config, proxy, false);
      }
      systemd.stopping();
    } finally {
      http.ifPresent(HttpEndpoint::close); // Last, so that /readyz reports the shutdown.
    }
  }

  private static void throwIfFailed(CompletableFuture<?> listening)
      throws IOException, InterruptedException {
    try {
      listening.get();
    } catch (ExecutionException e) {
      throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
    }
  }

  /** The proxy that this one replaces keeps the metrics port until it exits. */
  private static Optional<HttpEndpoint> openHttp(
      ProxyConfig config, ProxyServer proxy, boolean isFirstAttempt) throws IOException {
    if (config.metricsPort() == 0) {
      return Optional.empty();
    }
    var at = new HttpEndpoint.Address(config.metricsBind(), config.metricsPort(), Optional.empty());
    try {
      return Optional.of(HttpEndpoint.open(at, proxy));
    } catch (IOException e) {
      if (isFirstAttempt) {
        if (!config.sharesPorts() || !(e.getCause() instanceof BindException)) {
          throw e;
        }
        log.info("{}; trying again every second", e.getMessage());
      }
      return Optional.empty();
    }
  }

  private void reload(ProxyServer proxy) {
    try {
      proxy.reload(ProxyConfig.of(arguments));
    } catch (ProxyConfigException e) {
      log.warn("Cannot reload the configuration, keeping the old one: {}", e.getMessage());
    }
  }
}
