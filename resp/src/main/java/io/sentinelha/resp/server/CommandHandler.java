package io.sentinelha.resp.server;

/** The implementation of a command. */
@FunctionalInterface
public interface CommandHandler {

  /**
   * Runs the command and writes exactly one reply to {@link CommandCall#reply}, or throws {@link
   * io.sentinelha.resp.CommandError} before anything was changed or written. The arity was checked.
   */
  void run(CommandCall call);
}
