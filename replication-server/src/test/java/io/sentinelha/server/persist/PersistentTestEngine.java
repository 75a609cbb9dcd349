package io.sentinelha.server.persist;

import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.server.loop.ServerClock;
import io.sentinelha.server.command.CommandFamilies;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.ManualClock;
import io.sentinelha.server.engine.TestClient;
import io.sentinelha.server.persist.file.HelperThread;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** An engine with persistence in a directory, without sockets and with a manual clock. */
final class PersistentTestEngine implements AutoCloseable {

  private static final long PATIENCE_NANOS = 60_000_000_000L;

  final ManualClock time = new ManualClock();
  final DataEngine engine;
  final Persistence persistence;
  final TestClient client;

  /** The exit status, or -1 while the engine runs. */
  int ended = -1;

  private final HelperThread snapshots = new HelperThread("snapshot", true);
  private final HelperThread syncs = new HelperThread("sync", false);
  private long looks;

  /** How far the wall clock is behind {@link #time}. */
  private long uncountedMillis;

  /**
   * Starts the engine and loads its files.
   *
   * @param directives alternating names and values
   */
  PersistentTestEngine(Path folder, String... directives) throws IOException {
    this(true, folder, directives);
  }

  private PersistentTestEngine(boolean load, Path folder, String... directives) throws IOException {
    engine = new DataEngine(new Ticking(), new SplittableRandom(7), time);
    persistence = new Persistence(engine, snapshots, syncs);
    List<CommandFamily> families = new ArrayList<>(CommandFamilies.all());
    families.add(persistence);
    engine.register(families);
    set("enable-debug-command", "yes");
    set("dir", folder.toString());
    set("save", "");
    for (int i = 0; i < directives.length; i += 2) {
      set(directives[i], directives[i + 1]);
    }
    engine.shutdown().onExit(status -> ended = status);
    engine.open();
    client = new TestClient(engine);
    if (persistence.open() && load) {
      persistence.load();
      awaitHelpers(() -> ended >= 0 || info("loading").equals("0"));
    }
  }

  /** Starts the engine without loading yet. */
  static PersistentTestEngine beforeLoading(Path folder, String... directives) throws IOException {
    return new PersistentTestEngine(false, folder, directives);
  }

  private void set(String name, String value) {
    try {
      engine.settings().load(name, List.of(value));
    } catch (Settings.RefusedException e) {
      throw new IllegalArgumentException(name + ": " + e.reason(), e);
    }
  }

  /** A clock that advances slightly at every reading. */
  private final class Ticking implements ServerClock {
    @Override
    public long millis() {
      return time.millis() - uncountedMillis;
    }

    @Override
    public long nanos() {
      looks++;
      return time.nanos() + 20_000 * looks;
    }
  }

  String call(String... words) {
    return client.call(words);
  }

  /** Runs a command given as space-separated arguments. */
  String line(String words) {
    return client.line(words);
  }

  String digest() {
    return line("DEBUG DIGEST").trim();
  }

  /** An INFO field, or an empty string if it is absent. */
  String info(String field) {
    for (String line : line("INFO persistence").split("\r\n", -1)) {
      if (line.startsWith(field + ":")) {
        return line.substring(field.length() + 1);
      }
    }
    return "";
  }

  /** Runs one event loop iteration. */
  void turn() {
    time.pass(1);
    engine.updateTime();
    engine.endIteration();
  }

  /** Advances the time until a condition holds. */
  void await(BooleanSupplier condition) {
    await(condition, 0);
  }

  /** Runs the timers but stops the wall clock, so that a slow helper thread expires no keys. */
  void awaitHelpers(BooleanSupplier condition) {
    await(condition, 1);
  }

  private void await(BooleanSupplier condition, int uncountedPerTurn) {
    long end = System.nanoTime() + PATIENCE_NANOS;
    for (int i = 0; !condition.getAsBoolean(); i++) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException("waited for too long");
      }
      uncountedMillis += uncountedPerTurn;
      turn();
      if (i % 100 == 0) {
        engine.cron();
      }
      Thread.onSpinWait();
    }
  }

  /** Simulates a power failure: nothing more is written. */
  @Override
  public void close() {
    snapshots.close();
    syncs.close();
  }
}
