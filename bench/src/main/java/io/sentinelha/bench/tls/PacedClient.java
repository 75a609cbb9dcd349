package io.sentinelha.bench.tls;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;

/** Sends numbered requests at a steady pace, and keeps its longest wait for a reply. */
final class PacedClient {
  private static final long PAUSE_MILLIS = 5;

  record Result(int requests, double longestMillis) {}

  private final FutureTask<Result> task;
  private volatile boolean stopping;

  /** Takes over the connection. */
  PacedClient(RespClient client, IntFunction<String[]> request) {
    task = new FutureTask<>(() -> run(client, request));
    Thread thread = new Thread(task, "paced-client");
    thread.setDaemon(true);
    thread.start();
  }

  private Result run(RespClient client, IntFunction<String[]> request)
      throws IOException, InterruptedException {
    try (client) {
      int count = 0;
      long longest = 0;
      while (!stopping) {
        long began = System.nanoTime();
        if (client.call(request.apply(count++)) instanceof RespValue.ErrorReply error) {
          throw new IOException(error.message());
        }
        longest = Math.max(longest, System.nanoTime() - began);
        Thread.sleep(PAUSE_MILLIS);
      }
      return new Result(count, longest / 1e6);
    }
  }

  Result finish() throws IOException, InterruptedException {
    stopping = true;
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw new IOException("a client of the proxy failed", e);
    }
  }
}
