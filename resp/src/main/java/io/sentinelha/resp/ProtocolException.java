package io.sentinelha.resp;

import java.io.Serial;

/**
 * Thrown when the peer violates RESP. The rest of its stream cannot be parsed.
 *
 * <p>It has no stack trace, so that hostile input is cheap to reject.
 */
public class ProtocolException extends Exception {
  @Serial private static final long serialVersionUID = 1L;

  private final long offset;

  /**
   * Creates the exception.
   *
   * @param message the text that a server sends after {@code -ERR }
   * @param offset bytes of the stream before the offending line or value; not negative
   */
  public ProtocolException(String message, long offset) {
    super(message, null, false, false);
    this.offset = offset;
  }

  /** Bytes of the stream before the offending line or value. */
  public final long offset() {
    return offset;
  }
}
