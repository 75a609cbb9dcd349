package io.sentinelha.it.setup;

import io.sentinelha.it.Waits;
import io.sentinelha.it.setup.Machine.Service;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * An application that increments a counter through each proxy in turn, and keeps logging in again.
 * The first failed login, error or lost write ends it.
 */
final class ProxyWriter implements AutoCloseable {

  private static final int WRITES_PER_LOGIN = 10;
  private static final int PAUSE_MILLIS = 50;

  private final InitializedGroup group;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final ScheduledFuture<?> writes;
  private volatile String password;
  private volatile int logins;
  private RespClient client;
  private long count;

  ProxyWriter(InitializedGroup group, String password) throws IOException {
    this.group = group;
    this.password = password;
    client = logIn();
    client.call("DEL", "counter");
    writes = thread.scheduleWithFixedDelay(this::write, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private RespClient logIn() throws IOException {
    int next = logins + 1;
    logins = next;
    Machine machine = group.machines().get(next % group.machines().size());
    return group.connect(machine, Service.PROXY, "app", password);
  }

  private void write() {
    try {
      String reply = RespClient.text(client.call("INCR", "counter"));
      if (!reply.equals(Long.toString(++count))) {
        throw new IOException("write " + count + " got the reply " + reply);
      }
      if (count % WRITES_PER_LOGIN == 0) {
        client.close();
        client = logIn();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns when no connection with the former password is left. */
  void usePassword(String next) throws ExecutionException, InterruptedException {
    password = next;
    awaitWritesThroughEveryProxy();
  }

  /** Throws the failure that has ended the writes, if any. */
  void awaitWritesThroughEveryProxy() throws ExecutionException, InterruptedException {
    int target = logins + group.machines().size() + 1;
    Waits.until("every proxy has taken writes", () -> writes.isDone() || logins >= target);
    if (writes.isDone()) {
      writes.get();
    }
  }

  @Override
  public void close() {
    thread.shutdown();
    Waits.until("the writer has stopped", thread::isTerminated);
    client.close();
  }
}
