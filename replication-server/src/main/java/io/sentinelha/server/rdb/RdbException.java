package io.sentinelha.server.rdb;

import java.io.IOException;

/** Signals RDB data that is corrupt or uses an unsupported feature. */
public final class RdbException extends IOException {

  private static final long serialVersionUID = 1L;

  private final long offset;

  RdbException(String what, long offset) {
    super(what + " at offset " + offset);
    this.offset = offset;
  }

  /** The input offset of the error. For a compact encoding, the offset where the value starts. */
  public long offset() {
    return offset;
  }
}
