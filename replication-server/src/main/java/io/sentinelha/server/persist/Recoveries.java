package io.sentinelha.server.persist;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.loop.NoTransport;
import io.sentinelha.server.engine.Call;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.persist.file.Leftovers;
import io.sentinelha.server.persist.file.Manifest;
import io.sentinelha.server.persist.file.StreamMarks;
import io.sentinelha.server.persist.file.StreamPosition;
import io.sentinelha.server.persist.load.CommandStage;
import io.sentinelha.server.persist.load.DumpStage;
import io.sentinelha.server.persist.load.DumpThenCommands;
import io.sentinelha.server.persist.load.LoadListener;
import io.sentinelha.server.persist.load.LoadStage;
import io.sentinelha.server.persist.load.Loader;
import io.sentinelha.server.persist.load.Progress;
import io.sentinelha.server.persist.load.Recovery;
import io.sentinelha.server.rdb.Limits;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.ValueReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the RDB file or the AOF, at start-up and for DEBUG RELOAD and DEBUG LOADAOF. */
final class Recoveries {

  private static final Logger log = LoggerFactory.getLogger(Recoveries.class);
  private static final byte[] MAGIC = {'R', 'E', 'D', 'I', 'S'};

  private final Engine engine;
  private final PersistenceSettings settings;
  private final Executor helper;
  private final Dumps dumps;
  private final AofFiles files;
  private final AofRewrites rewrites;
  private final Saves saves;
  private final Progress progress = new Progress();
  private @Nullable Client replayer;
  private LoadListener listener = LoadListener.NONE;
  private Consumer<Boolean> onLoading = yes -> {};

  /** The loader of the RDB file during start-up. */
  private @Nullable Loader starting;

  /** The replication position marks of the most recently read AOF. */
  private StreamMarks.Reader marks = new StreamMarks.Reader();

  private boolean open;
  private boolean beganWithAof;
  private final CompletableFuture<@Nullable Void> loaded = new CompletableFuture<>();

  Recoveries(
      Engine engine,
      PersistenceSettings settings,
      Executor helper,
      Dumps dumps,
      AofFiles files,
      AofRewrites rewrites,
      Saves saves) {
    this.engine = engine;
    this.settings = settings;
    this.helper = helper;
    this.dumps = dumps;
    this.files = files;
    this.rewrites = rewrites;
    this.saves = saves;
  }

  Progress progress() {
    return progress;
  }

  void onLoading(Consumer<Boolean> listener) {
    onLoading = listener;
  }

  boolean beganWithAof() {
    return beganWithAof;
  }

  void whenLoaded(Runnable task) {
    var unused = loaded.thenRun(task);
  }

  boolean isLoading() {
    return progress.isActive();
  }

  /** Whether start-up has progressed far enough for setting changes to apply immediately. */
  boolean isOpen() {
    return open;
  }

  /** See {@link Persistence#open}. */
  boolean open() throws IOException {
    Leftovers.delete(settings.folder());
    Leftovers.delete(settings.appendFolder());
    boolean something;
    long bytes = 0;
    if (settings.appendOnly.value()) {
      files.read();
      something = !files.manifest().isEmpty();
      bytes = files.size();
      if (!something && Files.exists(settings.dump())) {
        log.warn(
            "appendonly is on and there is no append-only file: {} is not loaded, as in Redis."
                + " To keep its data, start with appendonly no, then CONFIG SET appendonly yes",
            settings.dump());
      }
    } else {
      something = Files.isRegularFile(settings.dump());
      bytes = something ? Files.size(settings.dump()) : 0;
    }
    open = true;
    if (something) {
      begin(bytes);
    } else {
      // Before creating the AOF, or a restart could mistake the new, empty files for intact data.
      listener.foundNothing();
      if (settings.appendOnly.value()) {
        rewrites.open();
      }
      loaded.complete(null);
    }
    return something;
  }

  void listener(LoadListener other) {
    listener = other;
  }

  private void begin(long bytes) {
    beganWithAof = settings.appendOnly.value();
    progress.begin(engine.now(), bytes);
    engine.keys().loading(true);
    onLoading.accept(true);
  }

  private void end() {
    Client client = replayer;
    if (client != null) {
      engine.clients().close(client);
      replayer = null;
    }
    progress.end();
    engine.keys().loading(false);
    onLoading.accept(false);
    engine.changesSaved(engine.changes());
  }

  /** See {@link Persistence#load}. */
  void load() {
    List<Recovery.Source> sources =
        settings.appendOnly.value() ? appended() : List.of(this::startingDump);
    new Recovery(engine, sources.iterator(), this::started).slice();
  }

  private void started(@Nullable IOException failure) {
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
        listener.loaded(StreamPosition.of(starting.notes()));
        starting = null;
      }
      log.info(
          "DB loaded from {}: {}.{} seconds, {} keys",
          settings.appendOnly.value() ? "append only file" : "disk",
          millis / 1000,
          String.format("%03d", millis % 1000),
          engine.databases().stream().mapToLong(db -> db.keys().size()).sum());
      loaded.complete(null);
    } catch (IOException e) {
      log.error("Fatal error loading the DB: {}. Exiting.", e.getMessage());
      engine.fail();
    }
  }

  // --- Stages ---

  private LoadStage startingDump() throws IOException {
    starting = loader(Loader.Mode.START, listener);
    return dump(settings.dump(), starting);
  }

  private LoadStage dump(Path path, Loader loader) throws IOException {
    InputStream in = Files.newInputStream(path);
    return stage(in, RdbInput.of(in, Files.size(path), Limits.SAVED), loader);
  }

  private Loader loader(Loader.Mode mode, LoadListener told) {
    return new Loader(
        engine, engine.databases().all(), progress, mode, engine::now, dumps.functions, told);
  }

  private DumpStage stage(InputStream in, RdbInput input, Loader loader) {
    return new DumpStage(
        engine, helper, in, input, new ValueReader(engine.forms()), loader, progress);
  }

  private List<Recovery.Source> appended() {
    List<Recovery.Source> sources = new ArrayList<>();
    Client client = replayer();
    marks = new StreamMarks.Reader();
    Manifest manifest = files.manifest();
    List<Manifest.Part> parts = new ArrayList<>(manifest.increments());
    if (manifest.base() != null) {
      parts.add(0, manifest.base());
    }
    for (int i = 0; i < parts.size(); i++) {
      Path path = files.path(parts.get(i).name());
      boolean isLast = i == parts.size() - 1;
      sources.add(() -> appended(path, client, isLast));
    }
    return sources;
  }

  private Client replayer() {
    Client client = engine.clients().open(new NoTransport());
    client.authenticate(true, "default");
    client.replyMode(Client.ReplyMode.OFF);
    client.attach(LinkRole.class, LinkRole.FILE);
    replayer = client;
    return client;
  }

  private LoadStage appended(Path path, Client client, boolean isLast) throws IOException {
    if (!Files.exists(path)) {
      throw new IOException(path + ": the AOF manifest lists this file, but it does not exist");
    }
    boolean mayBeCut = isLast && settings.loadTruncated.value();
    if (!isDump(path)) {
      return new CommandStage(engine, client, path, 0, mayBeCut, progress, marks);
    }
    InputStream in = Files.newInputStream(path);
    RdbInput input = RdbInput.of(in, Files.size(path), Limits.SAVED);
    Loader loader = loader(Loader.Mode.WITH_COMMANDS, LoadListener.NONE);
    return new DumpThenCommands(
        stage(in, input, loader),
        () -> {
          marks.base(StreamPosition.of(loader.notes()));
          return new CommandStage(engine, client, path, input.offset(), mayBeCut, progress, marks);
        });
  }

  private static boolean isDump(Path path) throws IOException {
    try (InputStream in = Files.newInputStream(path)) {
      return java.util.Arrays.equals(in.readNBytes(MAGIC.length), MAGIC);
    }
  }

  // --- DEBUG ---

  /** DEBUG RELOAD [MERGE] [NOFLUSH] [NOSAVE]. */
  void reload(Call call) {
    boolean merge = false;
    boolean flush = true;
    boolean save = true;
    for (int i = 2; i < call.args().count(); i++) {
      if (call.args().is(i, "MERGE")) {
        merge = true;
      } else if (call.args().is(i, "NOFLUSH")) {
        flush = false;
      } else if (call.args().is(i, "NOSAVE")) {
        save = false;
      } else {
        throw CommandError.of(
            "ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.");
      }
    }
    saves.cancel();
    if (save && !saves.saveNow()) {
      throw CommandError.of("ERR");
    }
    if (flush) {
      engine.keys().clear(engine.databases().all());
      dumps.functions.clear();
    }
    Loader.Mode mode = merge ? Loader.Mode.MERGE : Loader.Mode.START;
    loadNow(
        List.of(() -> dump(settings.dump(), loader(mode, LoadListener.NONE))),
        "ERR Error trying to load the RDB dump, check server logs.");
    call.reply().ok();
  }

  /** DEBUG LOADAOF. */
  void loadAof(Call call) {
    rewrites.flushForLoading();
    engine.keys().clear(engine.databases().all());
    dumps.functions.clear();
    loadNow(appended(), "ERR Error trying to load the AOF files, check server logs.");
    call.reply().ok();
  }

  private void loadNow(List<Recovery.Source> sources, String refusal) {
    begin(0);
    rewrites.pause(true);
    CompletableFuture<@Nullable IOException> result = new CompletableFuture<>();
    try {
      new Recovery(engine, sources.iterator(), result::complete).runNow();
    } finally {
      rewrites.pause(false);
      end();
    }
    IOException failure = result.join();
    if (failure != null) {
      log.error("loading failed: {}", failure.getMessage());
      throw CommandError.of(refusal);
    }
  }

  void info(BiConsumer<String, Object> line) {
    if (isLoading()) {
      progress.info(line, engine.clock().millis());
    }
  }
}
