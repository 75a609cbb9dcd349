package io.sentinelha.server.engine;

/**
 * A group of related commands with their settings, INFO fields and timers. This is the server's
 * only extension point.
 */
@FunctionalInterface
public interface CommandFamily {

  /** Called once, before the first client. */
  void register(DataCommandRegistry registry);
}
