package io.sentinelha.it.durability;

import static io.sentinelha.it.Waits.until;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Subscribes to hello messages on the master and checks that the current epoch never decreases. */
final class HelloEpochChecker implements AutoCloseable {

  private static final int EPOCH_FIELD = 3;
  private static final int POLL_MILLIS = 200;

  private final RespClient client;
  private final VoteAudit witness;
  private final AtomicInteger count = new AtomicInteger();
  private final Thread thread;
  private volatile boolean stopped;
  private long highest;

  private HelloEpochChecker(RespClient client, VoteAudit witness) {
    this.client = client;
    this.witness = witness;
    this.thread = new Thread(this::run, "hellos");
  }

  static HelloEpochChecker listen(int port, VoteAudit witness) throws IOException {
    RespClient client = new RespClient(port, 2_000);
    client.call("SUBSCRIBE", "__sentinel__:hello");
    HelloEpochChecker hellos = new HelloEpochChecker(client, witness);
    hellos.thread.start();
    return hellos;
  }

  private void run() {
    try {
      while (!stopped) {
        next().ifPresent(message -> checkEpoch(RespClient.text(message.get(2)).split(",", -1)));
      }
    } catch (IOException e) {
      stopped = true; // The master ended, so the test does.
    }
  }

  private Optional<List<RespValue>> next() throws IOException {
    try {
      return Optional.of(RespClient.elements(client.receive(POLL_MILLIS)));
    } catch (SocketTimeoutException e) {
      return Optional.empty(); // No message yet.
    }
  }

  /** A vote reply can overtake a hello, so a hello is compared only with earlier hellos. */
  private void checkEpoch(String[] fields) {
    long epoch = Long.parseLong(fields[EPOCH_FIELD]);
    if (epoch < highest) {
      witness.contradiction("hello with epoch %d after %d".formatted(epoch, highest));
    }
    highest = Math.max(highest, epoch);
    count.incrementAndGet();
  }

  int count() {
    return count.get();
  }

  /** Waits for the next hello. */
  void awaitAnother() {
    int before = count();
    until("another hello", () -> count() > before);
  }

  @Override
  public void close() {
    stopped = true;
    try {
      thread.join(10L * POLL_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The test is being ended.
    }
    client.close();
  }
}
