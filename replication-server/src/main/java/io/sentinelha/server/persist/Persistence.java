package io.sentinelha.server.persist;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.Guard;
import io.sentinelha.resp.server.loop.Scheduler;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.EndStep;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.engine.Registry;
import io.sentinelha.server.persist.file.NewFile;
import io.sentinelha.server.persist.file.StreamPosition;
import io.sentinelha.server.persist.load.LoadListener;
import io.sentinelha.server.persist.load.Progress;
import io.sentinelha.server.persist.load.SideLoad;
import io.sentinelha.server.persist.load.Spool;
import io.sentinelha.server.persist.snapshot.SnapshotOutput;
import io.sentinelha.server.persist.snapshot.Snapshots;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point to persistence: registers SAVE, BGSAVE and the AOF, loads the data at start-up,
 * and provides snapshots and durability to replication. Call {@link #open} after the settings are
 * applied and before clients are served.
 */
public final class Persistence implements CommandFamily {

  private static final Logger log = LoggerFactory.getLogger(Persistence.class);
  private static final CommandError LOADING =
      CommandError.of("LOADING Redis is loading the dataset in memory");
  private static final CommandError NOT_SAVED =
      CommandError.of(
          "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist"
              + " to disk. Commands that may modify the data set are disabled, because this"
              + " instance is configured to report errors during writes if RDB snapshotting fails"
              + " (stop-writes-on-bgsave-error option). Please check the Redis logs for details"
              + " about the RDB error.");
  private static final CommandError NOT_ENDED =
      CommandError.of("ERR Errors trying to SHUTDOWN. Check logs.");

  /** The name prefix of temporary files that receive a master's RDB. */
  private static final String SPOOL = "temp-master-";

  /** How often to poll whether a received RDB file has been synced. */
  private static final long LOOK_MILLIS = 5;

  public static final String VOLATILE = "none";
  private static final String SURVIVES_REBOOT = "reboot";

  private final String thisBoot = survivesUntilReboot();
  private final Executor snapshotHelper;
  private final Executor syncHelper;
  private final PersistenceSettings settings = new PersistenceSettings();
  private @Nullable Parts parts;
  private @Nullable Progress aside;
  private long spools;

  /** The file of the most recent full sync. */
  private @Nullable Spool installed;

  /** The components that are created at registration, when the engine is available. */
  private record Parts(
      Engine engine,
      Snapshots snapshots,
      Dumps dumps,
      Saves saves,
      AofRewrites rewrites,
      Aof aof,
      Recoveries recoveries) {}

  /**
   * Creates the command family.
   *
   * @param snapshotHelper a thread that encodes, writes and reads files, and may block for long
   * @param syncHelper a separate thread for AOF fsyncs
   */
  public Persistence(Executor snapshotHelper, Executor syncHelper) {
    this.snapshotHelper = snapshotHelper;
    this.syncHelper = syncHelper;
  }

  @Override
  public void register(Registry registry) {
    settings.register(registry);
    Engine engine = registry.engine();
    Snapshots snapshots = new Snapshots(engine, snapshotHelper);
    Dumps dumps = new Dumps(engine, settings);
    Saves saves = new Saves(engine, settings, snapshots, dumps);
    Aof aof = new Aof(engine, settings, snapshots, syncHelper);
    AofFiles files = new AofFiles(settings, snapshotHelper);
    AofRewrites rewrites = new AofRewrites(engine, settings, snapshots, dumps, aof, files);
    Recoveries recoveries =
        new Recoveries(engine, settings, snapshotHelper, dumps, files, rewrites, saves);
    parts = new Parts(engine, snapshots, dumps, saves, rewrites, aof, recoveries);
    registry
        .table(Persistence.class, "persistence.txt")
        .on("save", saves::save)
        .on("bgsave", saves::saveInBackground)
        .on("lastsave", saves::lastSave)
        .on("bgrewriteaof", rewrites::rewrite)
        .debug("reload", recoveries::reload)
        .debug("loadaof", recoveries::loadAof)
        .info("Persistence", this::info)
        .cron(saves::cron)
        .cron(rewrites::cron)
        .cron(aof::flush)
        .endOfTurn(aof::flush)
        .onFlushAll(saves::flushedAll)
        .beforeEnd(this::beforeEnd)
        .propagation(aof);
    settings.appendOnly.onChange(this::switchAof);
    recoveries.onLoading(registry.guard(Guard.Place.LOADING, this::isLoaded)::set);
    Guard.Switch disk = registry.guard(Guard.Place.DISK, this::mayWrite);
    Runnable look = () -> disk.set(saves.hasFailed() || aof.file() != null);
    saves.onChange(look);
    aof.onChange(look);
  }

  private Parts parts() {
    return Objects.requireNonNull(parts, "not registered");
  }

  /**
   * Looks for data files. If there are none, the server is ready when this returns.
   *
   * @return whether {@link #load} must follow; clients get LOADING until it completes
   */
  public boolean open() throws IOException {
    return parts().recoveries().open();
  }

  /** Starts loading in slices on the engine's thread. A failure stops the server. */
  public void load() {
    parts().recoveries().load();
  }

  /** Runs a task once the initial load is complete. Thread-safe. */
  public void whenLoaded(Runnable task) {
    parts().recoveries().whenLoaded(task);
  }

  /** Replaces a small file as a whole; it is on disk when this returns. */
  public static void writeFile(Path path, byte[] content) throws IOException {
    Path temporary = path.resolveSibling("temp-" + path.getFileName());
    NewFile.write(temporary, path, content);
  }

  /**
   * Starts loading a master's RDB into separate databases while the current data is still served.
   * {@link #install} then switches over.
   *
   * @param size the RDB size, or {@link Long#MAX_VALUE} if unknown
   * @param spools whether to also write it to a file, which becomes this server's RDB file
   * @param helper a thread dedicated to this load
   */
  public SideLoad loadAside(
      InputStream in, long size, boolean spools, Executor helper, SideLoad.Listener listener) {
    Path file = spools ? spoolFile() : null;
    SideLoad load = new SideLoad(parts().engine(), helper, in, size, file, listener);
    aside = load.progress();
    return load;
  }

  private Path spoolFile() {
    return settings
        .folder()
        .resolve(SPOOL + ProcessHandle.current().pid() + "-" + ++spools + ".rdb");
  }

  /**
   * Replaces the data with that of a completed full sync, and updates the files to match.
   *
   * @param deletesFile whether to delete the received RDB if persistence is disabled
   * @param adoptHistory runs after the old AOF is closed and before the new one starts, so that the
   *     old one is not marked with the new replication position
   */
  public void install(SideLoad load, boolean deletesFile, Runnable adoptHistory) {
    Parts all = parts();
    boolean appends = all.rewrites().isOn();
    all.saves().cancel();
    if (appends) {
      all.rewrites().turnOff();
    }
    adoptHistory.run();
    all.engine().replace(load.databases());
    all.dumps().functions.clear();
    all.dumps().functions.addAll(load.functions());
    if (appends) {
      all.rewrites().restart();
    }
    keep(load, deletesFile);
  }

  /** Makes the received file this server's RDB file as soon as it is synced. */
  private void keep(SideLoad load, boolean deletesFile) {
    Spool file = load.file();
    if (file == null) {
      return;
    }
    boolean persists = parts().rewrites().isOn() || !settings.save.points().isEmpty();
    if (deletesFile && !persists) {
      load.deleteFile();
    } else {
      installed = file;
      keepWhenSafe(load, file, parts().saves().number(), parts().engine().changes());
    }
  }

  private void keepWhenSafe(SideLoad load, Spool file, long saves, long changes) {
    switch (file.state()) {
      case GROWING -> lookAgain(load, file, saves, changes);
      case SAFE -> {
        if (file != installed || saves != parts().saves().number()) {
          load.deleteFile(); // A newer RDB file exists.
        } else if (parts().saves().isRunning()) {
          lookAgain(load, file, saves, changes); // The running save may supersede it.
        } else {
          keepNow(load, file.path(), changes);
        }
      }
      default -> log.debug("The master's RDB was not kept on disk");
    }
  }

  private void lookAgain(SideLoad load, Spool file, long saves, long changes) {
    Scheduler later = parts().engine().scheduler();
    later.after(LOOK_MILLIS, () -> keepWhenSafe(load, file, saves, changes));
  }

  private void keepNow(SideLoad load, Path file, long changes) {
    try {
      Files.move(file, settings.dump(), StandardCopyOption.ATOMIC_MOVE);
      parts().saves().received(changes);
    } catch (IOException e) {
      log.error(
          "Cannot rename the master's RDB {} to {}: {}. That file is out of date until"
              + " the next save",
          file,
          settings.dump(),
          e.toString());
      load.deleteFile();
    }
  }

  /** Cancels any save and syncs the AOF. The last task on the engine's thread. */
  public void close() {
    parts().saves().cancel();
    if (parts().rewrites().isOn()) {
      parts().rewrites().turnOff();
    }
  }

  // --- For replication ---

  public Path folder() {
    return settings.folder();
  }

  /** Whether the AOF is enabled. An RDB file alone may be arbitrarily old. */
  public boolean isAppendOnly() {
    return settings.appendOnly.value();
  }

  /** Writes the AOF up to a replication offset. Returns false if it is enabled but incomplete. */
  public boolean catchUp(long offset) {
    Parts all = parts();
    all.aof().writeUpTo(offset);
    return !isAppendOnly()
        || (all.rewrites().isOn()
            && all.aof().error() == null
            && !all.rewrites().awaitsFirstBase());
  }

  /**
   * Which restarts the acknowledged writes survive: {@link #VOLATILE} for none, {@code process:}
   * and the kernel's boot ID for those without a reboot, or {@code reboot} for all.
   */
  public String durability() {
    if (!isAppendOnly()) {
      return VOLATILE;
    }
    return parts().aof().syncsEveryWrite() ? SURVIVES_REBOOT : thisBoot;
  }

  /** Whether the loaded data has all acknowledged writes, given the durability they had. */
  public boolean hasKept(String durability) {
    return isAppendOnly()
        && !durability.equals(VOLATILE)
        && (durability.equals(SURVIVES_REBOOT) || durability.equals(thisBoot));
  }

  private static String survivesUntilReboot() {
    try {
      return "process:" + Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    } catch (IOException notLinux) {
      return VOLATILE; // Without a boot ID, a reboot looks like a process restart.
    }
  }

  /** Records the replication position in the append-only file, and syncs the file if asked. */
  public void markPosition(boolean sync) throws IOException {
    if (sync) {
      parts().aof().makeSafe();
    } else {
      parts().aof().markNow();
    }
  }

  /** Whether a snapshot can start now. Only one runs at a time. */
  public boolean maySnapshot() {
    return !parts().snapshots().isActive() && !parts().recoveries().isLoading();
  }

  /**
   * Starts an RDB snapshot for replicas.
   *
   * @throws IOException if another snapshot or a load is in progress
   */
  public void snapshot(SnapshotOutput output, Snapshots.Listener whenOver) throws IOException {
    Parts all = parts();
    if (!maySnapshot()) {
      throw new IOException("another snapshot is in progress");
    }
    all.saves().othersSave(true);
    all.snapshots()
        .begin(
            all.dumps().encoder(all.dumps().notes(false)),
            output,
            failure -> {
              all.saves().othersSave(false);
              whenOver.ended(failure);
            });
  }

  /** Cancels the snapshot started by {@link #snapshot}, if it is still running. */
  public void giveUpSnapshot() {
    if (parts().saves().othersSave()) {
      parts().snapshots().cancel();
      parts().saves().othersSave(false);
    }
  }

  /** Sets the source of the replication position, which supplies null if there is none. */
  public void position(Supplier<@Nullable StreamPosition> source) {
    parts().dumps().position = source;
    parts().aof().marks().source(source);
  }

  /** Sets the listener for the initial load. */
  public void onLoad(LoadListener listener) {
    parts().recoveries().listener(listener);
  }

  private void switchAof() {
    Parts all = parts();
    if (!all.recoveries().isOpen()) {
      return; // Still reading the configuration; open() applies the value.
    }
    boolean wanted = settings.appendOnly.value();
    if (all.recoveries().isLoading()) {
      if (wanted != all.recoveries().beganWithAof()) {
        throw new IllegalArgumentException("the data is still being loaded: try again afterwards");
      }
      return;
    }
    if (wanted == all.rewrites().isOn()) {
      return;
    }
    if (!wanted) {
      all.rewrites().turnOff();
      return;
    }
    try {
      all.rewrites().turnOn();
    } catch (IOException e) {
      log.error("appendonly cannot be turned on: {}", e.toString());
      throw new IllegalArgumentException("Unable to turn on AOF. Check server logs.", e);
    }
  }

  private @Nullable CommandError mayWrite(Client client, Command command, Args args) {
    Parts all = parts();
    boolean unsaved = all.saves().refusesWrites();
    String error = all.aof().error();
    if ((!unsaved && error == null) || all.engine().isReplica()) {
      return null;
    }
    if (!io.sentinelha.server.engine.Executor.changesData(client, command)
        && !command.name().equals("ping")) {
      return null;
    }
    return unsaved
        ? NOT_SAVED
        : CommandError.of("MISCONF Errors writing to the AOF file: " + error);
  }

  private @Nullable CommandError isLoaded(Client client, Command command, Args args) {
    return parts().recoveries().isLoading() && !command.has(CommandFlag.LOADING) ? LOADING : null;
  }

  private @Nullable CommandError beforeEnd(EndStep.Wish wish) {
    String problem = parts().rewrites().beforeEnd(wish.force());
    if (problem != null) {
      log.warn("{}", problem);
      return NOT_ENDED;
    }
    return parts().saves().beforeEnd(wish) ? null : NOT_ENDED;
  }

  private void info(BiConsumer<String, Object> line) {
    Parts all = parts();
    Progress progress = all.recoveries().progress();
    Progress running = aside;
    boolean besides = running != null && running.isActive();
    line.accept("loading", all.recoveries().isLoading() ? 1 : 0);
    line.accept("async_loading", besides ? 1 : 0);
    line.accept("current_cow_peak", 0);
    line.accept("current_cow_size", 0);
    line.accept("current_cow_size_age", 0);
    line.accept("current_fork_perc", "0.00");
    line.accept("current_save_keys_processed", all.snapshots().keysWritten());
    line.accept("current_save_keys_total", all.snapshots().keysTotal());
    all.saves().info(line);
    line.accept("rdb_last_load_keys_expired", progress.keysExpired());
    line.accept("rdb_last_load_keys_loaded", progress.keysLoaded());
    all.rewrites().info(line);
    line.accept("module_fork_in_progress", 0);
    line.accept("module_fork_last_cow_size", 0);
    all.rewrites().infoWhenOn(line);
    all.recoveries().info(line);
    if (running != null && besides) {
      running.info(line, all.engine().clock().millis());
    }
  }
}
