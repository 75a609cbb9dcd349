package io.sentinelha.server.engine;

/** Implements a data server command. See {@link io.sentinelha.resp.server.CommandHandler}. */
@FunctionalInterface
public interface DataCommandHandler {

  void run(DataCall call);
}
