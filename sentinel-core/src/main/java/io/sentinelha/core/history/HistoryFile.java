package io.sentinelha.core.history;

import java.io.IOException;
import java.util.Optional;

/** The storage of the failover history. */
public interface HistoryFile {

  /** The whole content; empty when there is no file. */
  Optional<byte[]> read() throws IOException;

  /** Replaces the content atomically. */
  void write(byte[] content) throws IOException;

  /** Renames a damaged file so that it is kept, and returns its new name. */
  String setAside() throws IOException;
}
