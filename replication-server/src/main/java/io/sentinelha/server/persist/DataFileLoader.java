package io.sentinelha.server.persist;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.NullTransport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.persist.file.AofManifest;
import io.sentinelha.server.persist.file.AofPositionMarks;
import io.sentinelha.server.persist.file.SavedReplicationPosition;
import io.sentinelha.server.persist.file.StaleTempFiles;
import io.sentinelha.server.persist.load.AofCommandLoader;
import io.sentinelha.server.persist.load.IncrementalFileLoader;
import io.sentinelha.server.persist.load.LoadListener;
import io.sentinelha.server.persist.load.LoadProgress;
import io.sentinelha.server.persist.load.LoadSequence;
import io.sentinelha.server.persist.load.LoadSequence.Source;
import io.sentinelha.server.persist.load.RdbFileLoader;
import io.sentinelha.server.persist.load.RdbKeyInserter;
import io.sentinelha.server.persist.load.RdbKeyInserter.Mode;
import io.sentinelha.server.rdb.RdbVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the RDB file or the AOF, at start-up and for DEBUG RELOAD and DEBUG LOADAOF. */
final class DataFileLoader {

  private static final Logger log = LoggerFactory.getLogger(DataFileLoader.class);

  static final CommandError LOADING =
      CommandError.of("LOADING Redis is loading the dataset in memory");

  private final DataEngine engine;
  private final PersistenceSettings settings;
  private final Executor helper;
  private final AofWriter aof;
  private final AofFiles files;
  private final AofRewriter rewrites;
  private final RdbSaver saves;
  private final LoadProgress progress = new LoadProgress();

  private @Nullable ServerClient replayer;
  private LoadListener listener = LoadListener.NONE;
  private Consumer<Boolean> onLoading = yes -> {};

  /** The loader of the RDB file during start-up. */
  private @Nullable RdbKeyInserter starting;

  /** The replication position marks of the most recently read AOF. */
  private AofPositionMarks.Reader marks = new AofPositionMarks.Reader();

  private @Nullable LoadSequence startup;
  private boolean open;
  private boolean beganWithAof;
  private boolean isLoading;
  private final CompletableFuture<@Nullable Void> loaded = new CompletableFuture<>();

  DataFileLoader(
      DataEngine engine,
      PersistenceSettings settings,
      Executor helper,
      AofWriter aof,
      AofFiles files,
      AofRewriter rewrites,
      RdbSaver saves) {
    this.engine = engine;
    this.settings = settings;
    this.helper = helper;
    this.aof = aof;
    this.files = files;
    this.rewrites = rewrites;
    this.saves = saves;
  }

  LoadProgress progress() {
    return progress;
  }

  void onLoading(Consumer<Boolean> listener) {
    onLoading = listener;
  }

  boolean beganWithAof() {
    return beganWithAof;
  }

  void whenLoaded(Runnable task) {
    var _ = loaded.thenRun(task);
  }

  boolean isLoading() {
    return isLoading;
  }

  /** Whether start-up has progressed far enough for setting changes to apply immediately. */
  boolean isOpen() {
    return open;
  }

  /** See {@link Persistence#open}. */
  boolean open() throws IOException {
    StaleTempFiles.delete(settings.directory());
    StaleTempFiles.delete(settings.appendDirectory());
    boolean hasFiles;
    long bytes = 0;
    if (settings.appendOnly.value()) {
      files.read();
      hasFiles = !files.manifest().isEmpty();
      bytes = files.size();
      if (!hasFiles && Files.exists(settings.rdbFile())) {
        log.warn(
            "appendonly is on and there is no append-only file: {} is not loaded, as in Redis."
                + " To keep its data, start with appendonly no, then CONFIG SET appendonly yes",
            settings.rdbFile());
      }
    } else {
      hasFiles = Files.isRegularFile(settings.rdbFile());
      bytes = hasFiles ? Files.size(settings.rdbFile()) : 0;
    }
    open = true;
    if (hasFiles) {
      begin(bytes);
    } else {
      // Before creating the AOF, or a restart could mistake the new, empty files for intact data.
      listener.foundNothing();
      if (settings.appendOnly.value()) {
        rewrites.open();
      }
      loaded.complete(null);
    }
    return hasFiles;
  }

  void listener(LoadListener other) {
    listener = other;
  }

  private void begin(long bytes) {
    beganWithAof = settings.appendOnly.value();
    isLoading = true;
    progress.begin(engine.now(), bytes);
    engine.keys().loading(true);
    onLoading.accept(true);
  }

  /** Drops the data and refuses clients, until the caller has loaded other data and calls end. */
  void beginWithoutData(long bytes) {
    begin(bytes);
    clearData();
  }

  void end() {
    if (replayer != null) {
      engine.clients().close(replayer);
      replayer = null;
    }
    isLoading = false;
    progress.end();
    engine.keys().loading(false);
    onLoading.accept(false);
    engine.changesSaved(engine.changes());
  }

  /** See {@link Persistence#load}. */
  void load() {
    Deque<Source> sources = settings.appendOnly.value() ? openAof() : only(this::startingDump);
    startup = new LoadSequence(engine, sources);
    startup.slice(this::started);
  }

  /** Its slices follow each other without a pause, so they would keep the engine's thread alive. */
  void cancelStartup() {
    if (startup != null) {
      startup.cancel();
    }
  }

  private void started(@Nullable IOException failure) {
    startup = null;
    long millis = engine.clock().millis() - progress.startedMillis();
    try {
      if (failure != null) {
        throw failure;
      }
      end();
      if (settings.appendOnly.value()) {
        long errors = engine.stats().unexpectedErrors;
        engine.resetStats(); // Replayed commands are not client traffic.
        engine.stats().unexpectedErrors = errors;
        rewrites.open();
        listener.loaded(marks.end());
      } else if (starting != null) {
        listener.loaded(SavedReplicationPosition.of(starting.auxFields()));
        starting = null;
      }
      log.info(
          "DB loaded from {}: {}.{} seconds, {} keys",
          settings.appendOnly.value() ? "append only file" : "disk",
          millis / 1000,
          String.format("%03d", millis % 1000),
          engine.databases().keyCount());
      loaded.complete(null);
    } catch (IOException e) {
      log.error("Fatal error loading the DB: {}. Exiting.", e.getMessage());
      engine.shutdown().fail();
    }
  }

  // --- Stages ---

  private IncrementalFileLoader startingDump() throws IOException {
    starting = loader(Mode.START, listener);
    return dump(settings.rdbFile(), starting);
  }

  private RdbFileLoader dump(Path path, RdbKeyInserter loader) throws IOException {
    return new RdbFileLoader(engine, helper, path, loader, progress);
  }

  private RdbKeyInserter loader(Mode mode, LoadListener loadListener) {
    return new RdbKeyInserter(
        engine,
        engine.databases().all(),
        progress,
        mode,
        engine::now,
        engine.databases().libraries(),
        loadListener);
  }

  private static Deque<Source> only(Source source) {
    return new ArrayDeque<>(List.of(source));
  }

  private Deque<Source> openAof() {
    Deque<Source> sources = new ArrayDeque<>();
    ServerClient client = replayer();
    marks = new AofPositionMarks.Reader();
    List<AofManifest.Part> parts = files.manifest().parts();
    for (int i = 0; i < parts.size(); i++) {
      Path path = files.path(parts.get(i).name());
      boolean isLast = i == parts.size() - 1;
      sources.add(() -> openAof(path, client, isLast, sources));
    }
    return sources;
  }

  private ServerClient replayer() {
    ServerClient client = engine.clients().open(new NullTransport());
    client.authenticate(true, "default");
    client.replyMode(ServerClient.ReplyMode.OFF);
    client.attach(LinkRole.class, LinkRole.FILE);
    replayer = client;
    return client;
  }

  private IncrementalFileLoader openAof(
      Path path, ServerClient client, boolean isLast, Deque<Source> following) throws IOException {
    if (!Files.exists(path)) {
      throw new IOException(
          path
              + ": the AOF manifest lists this file, but it does not exist. Restore it from a backup."
              + " If another server of the group is the master and has the data, you can instead move "
              + path.getParent()
              + " away, to start empty and synchronize");
    }
    progress.beginFile(Files.size(path));
    boolean mayTruncate = isLast && settings.loadTruncated.value();
    if (!isRdb(path)) {
      return new AofCommandLoader(engine, client, path, 0, mayTruncate, progress, marks);
    }

    RdbKeyInserter loader = loader(Mode.AOF_BASE, LoadListener.NONE);
    RdbFileLoader preamble = dump(path, loader);
    following.addFirst( // Commands may follow the RDB preamble.
        () -> {
          marks.base(SavedReplicationPosition.of(loader.auxFields()));
          return new AofCommandLoader(
              engine, client, path, preamble.end(), mayTruncate, progress, marks);
        });
    return preamble;
  }

  private static boolean isRdb(Path path) throws IOException {
    try (InputStream in = Files.newInputStream(path)) {
      return RdbVersion.hasSignature(in.readNBytes(RdbVersion.HEADER_BYTES));
    }
  }

  // --- DEBUG ---

  private enum ReloadOption {
    MERGE,
    NOFLUSH,
    NOSAVE
  }

  /** DEBUG RELOAD [MERGE] [NOFLUSH] [NOSAVE]. */
  void reload(DataCall call) {
    requireLoaded();
    Set<ReloadOption> options = EnumSet.noneOf(ReloadOption.class);
    if (CommandArguments.flags(call.args(), 2, ReloadOption.values(), options)
        < call.args().count()) {
      throw CommandError.of(
          "ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.");
    }
    saves.cancel();
    if (!options.contains(ReloadOption.NOSAVE) && !saves.saveNow()) {
      throw CommandError.of("ERR");
    }
    if (!options.contains(ReloadOption.NOFLUSH)) {
      clearData();
    }
    Mode mode = options.contains(ReloadOption.MERGE) ? Mode.MERGE : Mode.START;
    loadNow(
        only(() -> dump(settings.rdbFile(), loader(mode, LoadListener.NONE))),
        "ERR Error trying to load the RDB dump, check server logs.");
    call.reply().ok();
  }

  /** DEBUG LOADAOF. */
  void loadAof(DataCall call) {
    requireLoaded();
    rewrites.flushForLoading();
    clearData();
    loadNow(openAof(), "ERR Error trying to load the AOF files, check server logs.");
    call.reply().ok();
  }

  /** DEBUG is allowed during a load, but must not save the part that has been loaded. */
  private void requireLoaded() {
    if (isLoading()) {
      throw LOADING;
    }
  }

  private void clearData() {
    engine.keys().clear(engine.databases().all());
    engine.databases().libraries().clear();
  }

  private void loadNow(Deque<Source> sources, String errorReply) {
    begin(0);
    aof.pause(true);
    try {
      new LoadSequence(engine, sources).runNow();
    } catch (IOException e) {
      log.error("loading failed: {}", e.getMessage());
      throw CommandError.of(errorReply);
    } finally {
      aof.pause(false);
      end();
    }
  }
}
