package io.sentinelha.server.persist.load;

import java.io.IOException;

/** A load has stopped, because its data does not fit in memory. */
public final class InsufficientMemoryException extends IOException {

  private static final long serialVersionUID = 1L;

  InsufficientMemoryException(String message) {
    super(message);
  }
}
