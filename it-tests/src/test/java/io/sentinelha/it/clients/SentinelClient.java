package io.sentinelha.it.clients;

import java.io.IOException;
import java.util.Optional;

/** The operations that the tests need from every client library. */
interface SentinelClient extends AutoCloseable {

  /**
   * Writes once, with only the library's own retries.
   *
   * @throws IOException if the library gave up; its user would try again
   */
  void write(String key, String value) throws IOException;

  /**
   * Reads once.
   *
   * @throws IOException if the library gave up; its user would try again
   */
  Optional<String> read(String key) throws IOException;

  /** Whether the master's address, which some libraries cache and show, has this port. */
  boolean hasCachedMaster(int port) throws IOException;

  @Override
  void close() throws IOException;
}
