package io.sentinelha.it.checker;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Subscribes to the failover events of all supervisors, and subscribes again after a restart. It
 * ignores down events that are not about the master.
 */
final class FailoverEventFeed implements AutoCloseable {

  static final List<String> CHANNELS =
      List.of(
          "+try-failover",
          "+elected-leader",
          "+selected-slave",
          "+promoted-slave",
          "+switch-master");

  private static final int RECEIVE_MILLIS = 500;
  private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(100);

  /**
   * An event of one supervisor.
   *
   * @param server the server that the event is about; for {@code +switch-master} the new master
   * @param time when it was received, on the clock of the history
   */
  record PublishedEvent(String channel, GroupProcess supervisor, GroupProcess server, long time) {}

  private final CheckerRun run;
  private final NamespaceGroup group;
  private final List<String> channels;
  private final BlockingQueue<PublishedEvent> events = new LinkedBlockingQueue<>();
  private volatile boolean stopped;

  FailoverEventFeed(CheckerRun run) {
    this(run, CHANNELS);
  }

  FailoverEventFeed(CheckerRun run, List<String> channels) {
    this.channels = channels;
    this.run = run;
    this.group = run.group();
    for (GroupProcess supervisor : group.supervisors()) {
      new Thread(() -> subscribe(supervisor), "events of " + supervisor).start();
    }
  }

  private void subscribe(GroupProcess supervisor) {
    while (!stopped) {
      try (RespClient client = supervisor.connect()) {
        for (String channel : channels) {
          client.send("SUBSCRIBE", channel);
        }
        while (!stopped) {
          receive(supervisor, client);
        }
      } catch (IOException e) {
        LockSupport.parkNanos(RECONNECT_INTERVAL.toNanos());
      }
    }
  }

  private void receive(GroupProcess supervisor, RespClient client) throws IOException {
    List<RespValue> message;
    try {
      message = RespClient.elements(client.receive(RECEIVE_MILLIS));
    } catch (SocketTimeoutException e) {
      return;
    }
    if (message.size() == 3 && RespClient.text(message.get(0)).equals("message")) {
      String channel = RespClient.text(message.get(1));
      // "TYPE NAME IP PORT ...", or "NAME OLD-IP OLD-PORT NEW-IP NEW-PORT" for +switch-master.
      String[] fields = RespClient.text(message.get(2)).split(" ", -1);
      if (channel.endsWith("down") && !fields[0].equals("master")) {
        return;
      }
      group
          .serverAt(fields[channel.equals("+switch-master") ? 3 : 2])
          .ifPresent(
              server -> events.add(new PublishedEvent(channel, supervisor, server, run.now())));
    }
  }

  List<PublishedEvent> takePending() {
    List<PublishedEvent> pending = new ArrayList<>();
    events.drainTo(pending);
    return pending;
  }

  void discardPending() {
    events.clear();
  }

  /** Waits for the next event on a channel, and discards the events before it. */
  Optional<PublishedEvent> await(String channel, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      PublishedEvent event = events.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (event == null || event.channel().equals(channel)) {
        return Optional.ofNullable(event);
      }
    }
  }

  @Override
  public void close() {
    stopped = true;
  }
}
