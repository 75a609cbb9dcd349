package io.sentinelha.metrics;

import io.sentinelha.core.engine.Notice;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Distributes published events to HTTP clients: the recent ones first, then each new one. */
final class EventFeed {

  private static final int RECENT = 100;

  /** Half of the connection limit, so that open browser tabs cannot lock Prometheus out. */
  private static final int MAX_READERS = 32;

  record Item(long timeMillis, Notice notice) {

    /** Formats a server-sent event. JSON escapes line breaks, so a name cannot inject an event. */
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

  /** Adds a reader, or returns false at the limit. It runs on the engine thread: do not block. */
  synchronized boolean add(Consumer<Item> reader) {
    if (readers.size() == MAX_READERS) {
      return false;
    }
    recent.forEach(reader);
    return readers.add(reader);
  }

  synchronized void remove(Consumer<Item> reader) {
    readers.remove(reader);
  }
}
