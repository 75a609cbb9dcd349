package io.sentinelha.server.engine;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.server.Guard;
import io.sentinelha.server.keyspace.Propagation;
import io.sentinelha.server.observe.InfoLines;
import java.util.function.Consumer;

/** Where a {@link CommandFamily} says what it brings. */
public final class Registry {

  private final Engine engine;
  private final io.sentinelha.resp.server.Registry common;

  Registry(Engine engine, io.sentinelha.resp.server.Registry common) {
    this.engine = engine;
    this.common = common;
  }

  /** The engine, for fields of the family; it is not complete yet. */
  public Engine engine() {
    return engine;
  }

  /** Where families say what they bring that know nothing of data. */
  public io.sentinelha.resp.server.Registry common() {
    return common;
  }

  /** See {@link io.sentinelha.resp.server.Registry#table}. */
  public Registry table(Class<?> beside, String resource) {
    common.table(beside, resource);
    return this;
  }

  /**
   * Says what a command of a table does.
   *
   * @param fullName {@code set}, {@code client|list}
   */
  public Registry on(String fullName, Handler handler) {
    common.on(fullName, call -> handler.run((Call) call));
    return this;
  }

  /** See {@link io.sentinelha.resp.server.Registry#setting}. */
  public <S extends Setting> S setting(S setting) {
    return common.setting(setting);
  }

  /**
   * Adds lines to a section of INFO.
   *
   * @param section {@code Replication}, as in its heading
   */
  public Registry info(String section, InfoLines lines) {
    engine.info().add(section, lines);
    return this;
  }

  /**
   * Runs something when the settings have been read and the databases are there, before the server
   * listens. It throws {@link IllegalArgumentException} if the server cannot start.
   */
  public Registry beforeStart(Runnable task) {
    common.beforeStart(task);
    return this;
  }

  /** See {@link io.sentinelha.resp.server.Registry#cron}. */
  public Registry cron(Runnable task) {
    common.cron(task);
    return this;
  }

  /** See {@link io.sentinelha.resp.server.Registry#endOfTurn}. */
  public Registry endOfTurn(Runnable task) {
    common.endOfTurn(task);
    return this;
  }

  /** Tells whether another server is followed, whenever that is said anew. */
  public Registry onRole(Consumer<Boolean> listener) {
    engine.roleListeners.add(listener);
    return this;
  }

  /** Runs something after FLUSHALL has deleted everything. */
  public Registry onFlushAll(Runnable task) {
    engine.onFlushAll.add(task);
    return this;
  }

  /** Does something before the server may end. */
  public Registry beforeEnd(EndStep step) {
    engine.endSteps.add(step);
    return this;
  }

  /** Lets the end wait. */
  public Registry endDelay(EndDelay delay) {
    engine.ending().delay(delay);
    return this;
  }

  /** Says what a word behind DEBUG does. */
  public Registry debug(String lowerCaseWord, Handler handler) {
    if (engine.debuggers.put(lowerCaseWord, handler) != null) {
      throw new IllegalStateException("DEBUG has two handlers for " + lowerCaseWord);
    }
    return this;
  }

  /** See {@link io.sentinelha.resp.server.Registry#guard}. */
  public Guard.Switch guard(Guard.Place place, Guard guard) {
    return common.guard(place, guard);
  }

  /** Adds a taker of all effective writes. */
  public Registry propagation(Propagation sink) {
    engine.propagator().add(sink);
    return this;
  }
}
