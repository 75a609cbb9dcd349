package io.sentinelha.resp.server;

import io.sentinelha.resp.server.loop.Outlet;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client's replies in request order by buffering those that follow an incomplete {@link
 * OpenReply}.
 */
final class RepliesInOrder implements Outlet {

  private static final int MOST_BYTES = 1 << 20;
  private static final int MOST_OPEN = 10_000;

  /** The slot of an incomplete reply, and the output between it and the next slot. */
  static final class Place {
    private final ByteArrayOutputStream behind = new ByteArrayOutputStream();
    private byte @Nullable [] given;
  }

  private final Client client;
  private final Deque<Place> places = new ArrayDeque<>();
  private long bytes;

  private RepliesInOrder(Client client) {
    this.client = client;
  }

  /**
   * Returns the client's queue, installing one if necessary. It is removed when it becomes empty.
   */
  static RepliesInOrder of(Client client) {
    Outlet present = client.outlet();
    if (present instanceof RepliesInOrder order) {
      return order;
    }
    if (present != null) {
      throw new IllegalStateException("the client already has a different reply gate");
    }
    client.reply().drain(); // Earlier replies need not wait.
    RepliesInOrder order = new RepliesInOrder(client);
    client.outlet(order);
    return order;
  }

  Place open() {
    client.reply().drain();
    Place place = new Place();
    places.add(place);
    return place;
  }

  void close(Place place, byte[] given) {
    boolean wasFull = isFull();
    place.given = given;
    bytes += given.length;
    release();
    client.transport().wake();
    if (wasFull && !isFull()) {
      client.transport().resume();
    }
  }

  private void release() {
    for (Place next = places.peek(); next != null; next = places.peek()) {
      byte[] given = next.given;
      if (given == null) {
        return;
      }
      places.remove();
      pass(given);
      pass(next.behind.toByteArray());
    }
    client.outlet(null);
  }

  private void pass(byte[] some) {
    bytes -= some.length;
    if (some.length > 0) {
      client.transport().write(some, 0, some.length);
    }
  }

  @Override
  public void write(byte[] some, int from, int length) {
    places.getLast().behind.write(some, from, length);
    bytes += length;
  }

  /** Counts at least one byte for each incomplete reply, which keeps the connection open. */
  @Override
  public long held() {
    return bytes + places.size();
  }

  @Override
  public boolean isFull() {
    return bytes > MOST_BYTES || places.size() > MOST_OPEN;
  }
}
