package io.sentinelha.metrics;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sentinelha.core.engine.Notice;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Published events for HTTP clients: the recent ones first, then each as it happens. */
final class EventFeed {

  private static final int RECENT = 100;

  /** Half of the connections, so that open browser tabs cannot keep Prometheus out. */
  private static final int MOST_READERS = 32;

  /** An event with its time of day. */
  record Item(long timeMillis, Notice notice) {

    /** As a server-sent event. JSON has no line ends, so a name cannot begin another event. */
    String frame() {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      json.put("timeMillis", timeMillis)
          .put("event", notice.event())
          .put("details", notice.details());
      return "data: " + json + "\n\n";
    }
  }

  private final Deque<Item> recent = new ArrayDeque<>();
  private final List<Consumer<Item>> readers = new ArrayList<>();

  synchronized void publish(Notice notice) {
    Item item = new Item(System.currentTimeMillis(), notice);
    if (recent.size() == RECENT) {
      recent.removeFirst();
    }
    recent.addLast(item);
    readers.forEach(reader -> reader.accept(item));
  }

  /**
   * Returns false when there are too many readers.
   *
   * @param reader called on the engine's thread, so it must only hand the item on
   */
  synchronized boolean add(Consumer<Item> reader) {
    if (readers.size() == MOST_READERS) {
      return false;
    }
    recent.forEach(reader);
    return readers.add(reader);
  }

  synchronized void remove(Consumer<Item> reader) {
    readers.remove(reader);
  }
}
