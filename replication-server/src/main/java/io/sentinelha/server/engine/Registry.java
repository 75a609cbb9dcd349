package io.sentinelha.server.engine;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.server.Guard;
import io.sentinelha.server.keyspace.Propagation;
import io.sentinelha.server.observe.InfoLines;
import java.util.function.Consumer;

/**
 * The interface through which a {@link CommandFamily} registers its commands, settings, INFO fields
 * and hooks.
 */
public final class Registry {

  private final Engine engine;
  private final io.sentinelha.resp.server.Registry common;

  Registry(Engine engine, io.sentinelha.resp.server.Registry common) {
    this.engine = engine;
    this.common = common;
  }

  /** The engine, which is still under construction: keep the reference, but do not use it yet. */
  public Engine engine() {
    return engine;
  }

  /** The underlying registry, for commands that do not access data. */
  public io.sentinelha.resp.server.Registry common() {
    return common;
  }

  /** See {@link io.sentinelha.resp.server.Registry#table}. */
  public Registry table(Class<?> beside, String resource) {
    common.table(beside, resource);
    return this;
  }

  /**
   * Sets the handler of a command that is declared in a command table.
   *
   * @param fullName such as {@code set} or {@code client|list}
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
   * Adds fields to an INFO section.
   *
   * @param section the section's heading, such as {@code Replication}
   */
  public Registry info(String section, InfoLines lines) {
    engine.info().add(section, lines);
    return this;
  }

  /**
   * Adds a task that runs after the databases are created and before the server listens. The task
   * throws {@link IllegalArgumentException} to prevent the start.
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

  /**
   * Adds a listener that receives true for replica or false for master whenever the role is set.
   */
  public Registry onRole(Consumer<Boolean> listener) {
    engine.roleListeners.add(listener);
    return this;
  }

  /** Adds a task that runs after FLUSHALL. */
  public Registry onFlushAll(Runnable task) {
    engine.onFlushAll.add(task);
    return this;
  }

  /** Adds a task that must succeed before a shutdown. */
  public Registry beforeEnd(EndStep step) {
    engine.endSteps.add(step);
    return this;
  }

  /** Sets what a shutdown waits for. */
  public Registry endDelay(EndDelay delay) {
    engine.ending().delay(delay);
    return this;
  }

  /** Sets the handler of a DEBUG subcommand. */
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

  /** Adds a destination for propagated writes. */
  public Registry propagation(Propagation sink) {
    engine.propagator().add(sink);
    return this;
  }
}
