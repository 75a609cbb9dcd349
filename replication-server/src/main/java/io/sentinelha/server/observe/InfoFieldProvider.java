package io.sentinelha.server.observe;

import java.util.function.BiConsumer;

/** Provides fields for one INFO section. */
@FunctionalInterface
public interface InfoFieldProvider {

  /** Passes each field name and value to the consumer, in order. */
  void write(BiConsumer<String, Object> line);
}
