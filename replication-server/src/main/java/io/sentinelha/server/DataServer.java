package io.sentinelha.server;

import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.net.NetServer;
import io.sentinelha.resp.net.NetworkSettings;
import io.sentinelha.resp.net.RequestPrefetcher;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.resp.server.loop.ServerClock;
import io.sentinelha.server.command.CommandFamilies;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.server.config.ServerConfigException;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.ShutdownTask.ShutdownOptions;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.KeyPrefetcher;
import io.sentinelha.server.net.MasterDialer;
import io.sentinelha.server.net.MigrateCommand;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.persist.file.HelperThread;
import io.sentinelha.server.replication.Replication;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bundled Redis-compatible data server. Wires the engine, networking, persistence and
 * replication together on one event loop.
 */
public final class DataServer implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(DataServer.class);

  private final IoEventLoopGroup group;
  private final NetServer net;
  private final DataEngine engine;
  private final ProcessSettings process;
  private final Replication replication;
  private final Persistence persistence;
  private final List<HelperThread> helpers;
  private final WarmUpCondition warmUpCondition = new WarmUpCondition(MemoryShares.ofProcess());

  private DataServer(ServerConfig config, IntConsumer end, Consumer<String> onLogLevel)
      throws ServerConfigException, ListenException {
    group = EventLoops.forScripts("data");
    HelperThread snapshots = new HelperThread("snapshot", true);
    HelperThread syncs = new HelperThread("sync", false);
    HelperThread transfers = new HelperThread("transfer", true);
    HelperThread names = new HelperThread("names", false);
    helpers = List.of(snapshots, syncs, transfers, names);
    try {
      NetworkSettings sockets = new NetworkSettings();
      process = new ProcessSettings(onLogLevel);
      engine = engine(group);
      persistence = new Persistence(engine, snapshots, syncs);
      persistence.fileSystem(config.fileSystem());
      replication = new Replication(persistence);
      engine.register(families(sockets, process, warmUpCondition, replication, persistence));
      engine.diagnostics().hostUsage(new ProcHostUsage());
      engine.configFile(config.store());
      config.apply(engine.settings());
      config.warnings().forEach(log::warn);
      Set<String> ignored = config.unheeded(engine.settings());
      if (!ignored.isEmpty()) {
        log.info("Directives accepted but ignored by this server: {}", String.join(", ", ignored));
      }
      net = new NetServer(group, engine, sockets, prefetcher());
      net.shareDirectMemoryWith(engine.memory().pages()::allocatedBytes);
      engine
          .shutdown()
          .onExit(status -> {
            if (status == 0) {
              // The client of SHUTDOWN takes its disconnection to mean that the port is free.
              net.listeners().closePorts();
            }
            end.accept(status);
          });
      boolean mustLoad = bindAndOpenFiles();
      net.serve();
      group.execute(SchedulerTimeSlice::requestShortSlice);
      group.execute(
          () -> replication.setDialer(new MasterDialer(group, net, engine, names), transfers));
      if (mustLoad) {
        group.execute(persistence::load);
      }
    } catch (ServerConfigException | ListenException | RuntimeException e) {
      helpers.forEach(HelperThread::close);
      group.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
      throw e;
    }
  }

  /**
   * Binds first, as Redis does. Until then, the files may belong to a server that is still running.
   *
   * @return whether there is data to load
   */
  private boolean bindAndOpenFiles() throws ServerConfigException, ListenException {
    net.bind();
    engine.port(net.port());
    try {
      open(engine);
      replication.start();
      return open(persistence);
    } catch (ServerConfigException | RuntimeException e) {
      net.listeners().close();
      throw e;
    }
  }

  /**
   * Starts a server.
   *
   * @param end receives the exit status when the server is ready to shut down; called on the event
   *     loop, so it must not block
   */
  public static DataServer start(ServerConfig config, IntConsumer end)
      throws ServerConfigException, ListenException {
    return start(config, end, level -> {});
  }

  /**
   * Like {@link #start(ServerConfig, IntConsumer)}, with a listener for the log level.
   *
   * @param onLogLevel receives the level that the configuration or CONFIG SET selects
   */
  public static DataServer start(ServerConfig config, IntConsumer end, Consumer<String> onLogLevel)
      throws ServerConfigException, ListenException {
    return new DataServer(config, end, onLogLevel);
  }

  private static DataEngine engine(IoEventLoopGroup group) {
    return new DataEngine(ServerClock.SYSTEM, new SecureRandom(), NetServer.scheduler(group));
  }

  private static List<CommandFamily> families(
      NetworkSettings sockets,
      ProcessSettings process,
      WarmUpCondition warmUp,
      Replication replication,
      Persistence persistence) {
    List<CommandFamily> families = new ArrayList<>(CommandFamilies.all());
    families.add(registry -> sockets.register(registry.common()));
    families.add(process::register);
    families.add(warmUp);
    families.add(MigrateCommand::register);
    families.add(IgnoredDirectives::register);
    // Before persistence, so that replicas get a write without waiting for fsync.
    families.add(replication);
    families.add(persistence);
    return families;
  }

  /**
   * Validates a configuration as a start would, but opens no port and no data file.
   *
   * @param withFiles whether to load the ACL file, users and certificates as well
   * @return the directives that have no effect on this server
   */
  public static Set<String> check(ServerConfig config, boolean withFiles)
      throws ServerConfigException {
    IoEventLoopGroup group = EventLoops.forScripts("check");
    try (HelperThread helper = new HelperThread("check", false)) {
      DataEngine engine = engine(group);
      Persistence persistence = new Persistence(engine, helper, helper);
      ProcessSettings process = new ProcessSettings(level -> {});
      engine.register(
          families(
              new NetworkSettings(),
              process,
              new WarmUpCondition(MemoryShares.ofProcess()),
              new Replication(persistence),
              persistence));
      config.apply(engine.settings());
      if (withFiles) {
        open(engine);
      }
      return config.unheeded(engine.settings());
    } finally {
      group.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }

  /** Prefetches the keys of pipelined requests into the CPU cache. */
  private static RequestPrefetcher prefetcher() {
    KeyPrefetcher keys = new KeyPrefetcher();
    return (client, bytes, from, to) -> keys.prefetch(DataSession.of(client).db(), bytes, from, to);
  }

  private static boolean open(Persistence persistence) throws ServerConfigException {
    try {
      persistence.claimFiles();
      return persistence.open();
    } catch (IOException e) {
      // The message of a subclass is only a file name, so show the exception type too.
      Object why = e.getClass() == IOException.class ? e.getMessage() : e;
      throw ServerConfigException.of("cannot load the data files: " + why);
    }
  }

  private static void open(DataEngine engine) throws ServerConfigException {
    try {
      engine.open();
    } catch (IllegalArgumentException e) {
      throw ServerConfigException.of(String.valueOf(e.getMessage()));
    }
  }

  /** Also listens on an ephemeral port, and returns that port. */
  public int listen() throws ListenException {
    net.listeners().open(0);
    return net.port();
  }

  /** Whether this server is a replica that should warm up now. Thread-safe. */
  public boolean needsWarmUp() {
    return warmUpCondition.getAsBoolean();
  }

  /** Frees the data's direct memory now; after {@link #close} that would wait for a collection. */
  void discardData() {
    group.execute(() -> {
      engine.databases().forEach(Database::clear);
      boolean hasMore = true;
      while (hasMore) {
        hasMore = engine.memory().pages().freeOne();
      }
    });
  }

  void createBacklog() {
    group.execute(replication::createBacklog);
  }

  /** Runs a task once the data files are loaded, or now if they are. The task must not block. */
  public void whenLoaded(Runnable task) {
    persistence.whenLoaded(task);
  }

  /** The TCP port, or 0 if the server does not listen on TCP. */
  public int port() {
    return net.port();
  }

  /** Starts a graceful shutdown, as on SIGTERM, and logs the reason if it fails. Thread-safe. */
  public void requestEnd() {
    requestEnd(process::shutdownOptionsOnSignal);
  }

  /** As {@link #requestEnd()}, but as on SIGINT. */
  public void requestEndOnInterrupt() {
    requestEnd(process::shutdownOptionsOnInterrupt);
  }

  private void requestEnd(Supplier<ShutdownOptions> options) {
    if (group.isShuttingDown()) {
      return;
    }
    group.execute(() -> {
      CommandError refusal = engine.shutdown().request(options.get());
      if (refusal != null) {
        log.warn("Shutdown failed: {}", refusal.text());
      }
    });
  }

  @Override
  public void close() {
    if (group.isShuttingDown()) {
      return;
    }
    net.close();
    group.submit(replication::close).awaitUninterruptibly();
    group.submit(persistence::close).awaitUninterruptibly();
    helpers.forEach(HelperThread::close);
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
