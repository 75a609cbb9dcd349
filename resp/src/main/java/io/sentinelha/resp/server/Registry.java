package io.sentinelha.resp.server;

import io.sentinelha.resp.config.Setting;

/** Where a family of commands says what it brings. */
public final class Registry {

  private final CommandServer server;

  Registry(CommandServer server) {
    this.server = server;
  }

  /** The server, for fields of the family; it is not complete yet. */
  public CommandServer server() {
    return server;
  }

  /**
   * Reads a table of commands: a resource beside a class, one line per command (see {@link
   * Command#parse}); lines that begin with {@code #} are comments.
   */
  public Registry table(Class<?> beside, String resource) {
    server.commands().read(beside, resource);
    return this;
  }

  /** Adds a command by a line as tables have it. */
  public Registry line(String line) {
    server.commands().add(Command.parse(line));
    return this;
  }

  /**
   * Says what a command of a table does.
   *
   * @param fullName {@code set}, {@code client|list}
   */
  public Registry on(String fullName, Handler handler) {
    Command command = server.commands().named(fullName);
    if (command == null) {
      throw new IllegalStateException("no table has a command " + fullName);
    }
    command.handler(handler);
    return this;
  }

  /** As {@link #on}, if the server has such a command and nobody has said yet what it does. */
  public Registry offer(String fullName, Handler handler) {
    Command command = server.commands().named(fullName);
    return command == null || command.hasHandler() ? this : on(fullName, handler);
  }

  /** Adds a directive of the configuration file, CONFIG GET and CONFIG SET. */
  public <S extends Setting> S setting(S setting) {
    return server.settings().add(setting);
  }

  /**
   * Runs something when the settings have been read, before the server listens. It throws {@link
   * IllegalArgumentException} if the server cannot start.
   */
  public Registry beforeStart(Runnable task) {
    server.hooks().addBeforeStart(task);
    return this;
  }

  /** Runs something ten times a second, between two commands. */
  public Registry cron(Runnable task) {
    server.hooks().addCron(task);
    return this;
  }

  /** Runs something after the commands of a turn, before their replies leave. */
  public Registry endOfTurn(Runnable task) {
    server.hooks().addEndOfTurn(task);
    return this;
  }

  /** Adds a check before every command, which its owner switches on when it is needed. */
  public Guard.Switch guard(Guard.Place place, Guard guard) {
    return server.guards().add(place, guard);
  }
}
