package io.sentinelha.it.bundled;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Records the {@code +sdown}, {@code +odown} and {@code +switch-master} events that each supervisor
 * publishes about the master, with their arrival times.
 */
final class MasterEventLog implements AutoCloseable {

  private static final String[] CHANNELS = {"SUBSCRIBE", "+sdown", "+odown", "+switch-master"};
  private static final int CONNECT_MILLIS = 2_000;
  private static final int POLL_MILLIS = 100;

  /**
   * One event.
   *
   * @param port the master that is marked as down, or the new master
   */
  record MasterEvent(long nanos, int supervisor, String event, int port) {

    boolean isSwitch() {
      return event.equals("+switch-master");
    }
  }

  private final List<MasterEvent> received = new CopyOnWriteArrayList<>();
  private volatile boolean isDisconnected;
  private volatile boolean stopped;

  MasterEventLog(ProcessGroup group) throws IOException {
    for (ServerProcess supervisor : group.supervisors()) {
      RespClient client = new RespClient(supervisor.port, CONNECT_MILLIS);
      client.send(CHANNELS);
      for (int i = 1; i < CHANNELS.length; i++) {
        client.receive(CONNECT_MILLIS);
      }
      new Thread(() -> listen(client), "events of " + supervisor.port).start();
    }
  }

  private void listen(RespClient client) {
    try (client) {
      while (!stopped) {
        try {
          recordEvent(client.port, client.receive(POLL_MILLIS));
        } catch (SocketTimeoutException e) {
          // No event yet; check the stop flag and wait again.
        }
      }
    } catch (IOException e) {
      isDisconnected = !stopped; // Reported by the next call of since().
    }
  }

  private void recordEvent(int supervisor, RespValue message) {
    List<RespValue> parts = RespClient.elements(message);
    String event = RespClient.text(parts.get(1));
    String[] words = RespClient.text(parts.get(2)).split(" ", -1);
    // "master NAME IP PORT ...", or "NAME IP PORT IP PORT" of a switch.
    if (event.equals("+switch-master") || words[0].equals("master")) {
      int port = Integer.parseInt(words[event.equals("+switch-master") ? 4 : 3]);
      received.add(new MasterEvent(System.nanoTime(), supervisor, event, port));
    }
  }

  /**
   * The events received since a {@link System#nanoTime} value.
   *
   * @throws IllegalStateException if a supervisor has closed the connection
   */
  List<MasterEvent> since(long nanos) {
    if (isDisconnected) {
      throw new IllegalStateException("a supervisor closed the event subscription");
    }
    return received.stream().filter(event -> event.nanos >= nanos).toList();
  }

  @Override
  public void close() {
    stopped = true;
  }
}
