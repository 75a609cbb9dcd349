package io.sentinelha.resp.server;

/** The implementation of a command. */
@FunctionalInterface
public interface Handler {

  /**
   * Runs the command and writes exactly one reply to {@link Call#reply}, or throws {@link
   * io.sentinelha.resp.CommandError} before anything was changed or written. The arity was checked.
   */
  void run(Call call);
}
