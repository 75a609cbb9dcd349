package io.sentinelha.server.engine;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.server.CommandGuard;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.server.keyspace.PropagationSink;
import io.sentinelha.server.observe.InfoFieldProvider;
import java.util.function.Consumer;

/**
 * The interface through which a {@link CommandFamily} registers its commands, settings, INFO fields
 * and hooks.
 *
 * @param engine not open yet, so it has no databases
 * @param common the underlying registry, for commands that do not access data
 */
public record DataCommandRegistry(DataEngine engine, CommandRegistry common) {

  /** See {@link CommandRegistry#table}. */
  public DataCommandRegistry table(Class<?> beside, String resource) {
    common.table(beside, resource);
    return this;
  }

  /**
   * Sets the handler of a command that is declared in a command table.
   *
   * @param fullName such as {@code set} or {@code client|list}
   */
  public DataCommandRegistry on(String fullName, DataCommandHandler handler) {
    common.on(fullName, call -> handler.run((DataCall) call));
    return this;
  }

  /** See {@link CommandRegistry#setting}. */
  public <S extends Setting> S setting(S setting) {
    return common.setting(setting);
  }

  /**
   * Adds fields to an INFO section.
   *
   * @param section the section's heading, such as {@code Replication}
   */
  public DataCommandRegistry info(String section, InfoFieldProvider lines) {
    engine.info().add(section, lines);
    return this;
  }

  /**
   * Adds a task that runs after the databases are created and before the server listens. The task
   * throws {@link IllegalArgumentException} to prevent the start.
   */
  public DataCommandRegistry beforeStart(Runnable task) {
    common.beforeStart(task);
    return this;
  }

  /** See {@link CommandRegistry#cron}. */
  public DataCommandRegistry cron(Runnable task) {
    common.cron(task);
    return this;
  }

  /** See {@link CommandRegistry#endOfIteration}. */
  public DataCommandRegistry endOfIteration(Runnable task) {
    common.endOfIteration(task);
    return this;
  }

  /**
   * Adds a listener that receives true for replica or false for master whenever the role is set.
   */
  public DataCommandRegistry onRole(Consumer<Boolean> listener) {
    engine.roleListeners.add(listener);
    return this;
  }

  /** Adds a task that runs after FLUSHALL. */
  public DataCommandRegistry onFlushAll(Runnable task) {
    engine.onFlushAll.add(task);
    return this;
  }

  /** Adds a task that must succeed before a shutdown. */
  public DataCommandRegistry beforeShutdown(ShutdownTask step) {
    engine.shutdown().tasks.add(step);
    return this;
  }

  /** Sets what a shutdown waits for. */
  public DataCommandRegistry shutdownDelay(ShutdownDelay delay) {
    engine.shutdown().delay(delay);
    return this;
  }

  /** Sets the handler of a DEBUG subcommand. */
  public DataCommandRegistry debug(String subcommand, DataCommandHandler handler) {
    if (engine.debugHandlers.put(subcommand, handler) != null) {
      throw new IllegalStateException("DEBUG has two handlers for " + subcommand);
    }
    return this;
  }

  /** See {@link CommandRegistry#guard}. */
  public CommandGuard.Switch guard(CommandGuard.GuardStage place, CommandGuard guard) {
    return common.guard(place, guard);
  }

  /** Adds a destination for propagated writes. */
  public DataCommandRegistry propagation(PropagationSink sink) {
    engine.propagator().add(sink);
    return this;
  }
}
