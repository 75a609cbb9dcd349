package io.sentinelha.resp.server;

import java.io.Serial;

/**
 * A loggable copy of an exception with only its class name and stack trace. The message is dropped
 * because it may quote a client's secret.
 */
final class RedactedException extends Exception {
  @Serial private static final long serialVersionUID = 1L;

  RedactedException(Throwable failure) {
    super(failure.getClass().getName(), null, false, true);
    setStackTrace(failure.getStackTrace());
  }
}
