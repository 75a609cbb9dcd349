package io.sentinelha.cli.backup;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.server.config.ServerConfigException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/**
 * The process that {@link AofConversion} starts. It loads the append-only file in its working
 * directory, saves dump.rdb, and exits. It opens no TCP port.
 */
final class AofConverter extends AppenderBase<ILoggingEvent> {

  static final String WARNING = "warning: ";

  private static final String SETTINGS =
      "--port 0 --unixsocket socket --appendonly yes --auto-aof-rewrite-percentage 0"
          + " --databases 1024 --shutdown-on-sigterm save --rdb-dialect";

  private final CompletableFuture<Integer> status = new CompletableFuture<>();

  private final boolean awaitsScripts;

  private AofConverter(boolean awaitsScripts) {
    this.awaitsScripts = awaitsScripts;
  }

  /** Takes the {@code rdb-dialect} and whether to wait for slow scripts as its arguments. */
  public static void main(String[] args) {
    AofConverter converter = new AofConverter(Boolean.parseBoolean(args[1]));
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.WARN);
    root.addAppender(converter);
    converter.start();
    new Thread(converter::stopWithParent, "parent").start();
    try {
      List<String> settings = List.of((SETTINGS + " " + args[0]).split(" "));
      DataServer server = DataServer.start(ServerConfig.of(settings), converter.status::complete);
      server.whenLoaded(server::requestEnd);
    } catch (ServerConfigException | ListenException | RuntimeException e) {
      root.error(e.getMessage());
    }
    Runtime.getRuntime().halt(converter.status.join());
  }

  private void stopWithParent() {
    try {
      System.in.readAllBytes();
    } catch (IOException e) {
      return;
    }
    status.complete(1);
  }

  /** A server starts even if a command in the file fails, but a restore must not lack a write. */
  @Override
  protected void append(ILoggingEvent event) {
    if (!awaitsScripts && event.getFormattedMessage().startsWith("Slow script")) {
      System.out.println(
          "a script in the file has run for 5 s, and may never end; add --force to wait for it");
      status.complete(1);
      return;
    }
    boolean isError = event.getLevel().isGreaterOrEqual(Level.ERROR);
    System.out.println((isError ? "" : WARNING) + event.getFormattedMessage());
    if (isError) {
      status.complete(1);
    }
  }
}
