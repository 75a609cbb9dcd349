package io.sentinelha.server.engine;

/** Implements a data server command. See {@link io.sentinelha.resp.server.Handler}. */
@FunctionalInterface
public interface Handler {

  void run(Call call);
}
