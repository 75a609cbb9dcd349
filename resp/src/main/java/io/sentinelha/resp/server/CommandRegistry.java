package io.sentinelha.resp.server;

import io.sentinelha.resp.config.Setting;

/**
 * The interface through which a command module adds its commands, settings, hooks and guards to a
 * server.
 *
 * @param server is still under construction
 */
public record CommandRegistry(CommandServer server) {

  /**
   * Loads a command table from a class path resource with one line per command (see {@link
   * Command#parse}). Lines that start with {@code #} are comments.
   */
  public CommandRegistry table(Class<?> beside, String resource) {
    server.commands().read(beside, resource);
    return this;
  }

  /** Declares a command from one line in the table format. */
  public CommandRegistry line(String line) {
    server.commands().add(Command.parse(line));
    return this;
  }

  /**
   * Sets the handler of a declared command.
   *
   * @param fullName {@code set}, {@code client|list}
   */
  public CommandRegistry on(String fullName, CommandHandler handler) {
    Command command = server.commands().named(fullName);
    if (command == null) {
      throw new IllegalStateException("no command table declares " + fullName);
    }
    command.handler(handler);
    return this;
  }

  /** As {@link #on}, but only if the command is declared and has no handler yet. */
  public CommandRegistry offer(String fullName, CommandHandler handler) {
    Command command = server.commands().named(fullName);
    return command == null || command.hasHandler() ? this : on(fullName, handler);
  }

  /** Adds a directive of the configuration file, CONFIG GET and CONFIG SET. */
  public <S extends Setting> S setting(S setting) {
    return server.settings().add(setting);
  }

  /**
   * Adds a task that runs after the settings are read and before the server listens. The task
   * throws {@link IllegalArgumentException} if the server cannot start.
   */
  public CommandRegistry beforeStart(Runnable task) {
    server.startHooks.add(task);
    return this;
  }

  /** Adds a task that runs every 100 ms, between commands. */
  public CommandRegistry cron(Runnable task) {
    server.cronHooks.add(task);
    return this;
  }

  /** Adds a task that runs after each event loop iteration's commands, before replies are sent. */
  public CommandRegistry endOfIteration(Runnable task) {
    server.endOfIterationHooks.add(task);
    return this;
  }

  /** Adds a guard. It is disabled until the caller turns on the returned switch. */
  public CommandGuard.Switch guard(CommandGuard.GuardStage place, CommandGuard guard) {
    return server.guards().add(place, guard);
  }
}
