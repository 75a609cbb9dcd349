package io.sentinelha.core.recorder;

/** Thrown when the bytes of a recording cannot be decoded. */
final class CorruptRecordingException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  CorruptRecordingException(String text) {
    super(text);
  }

  CorruptRecordingException(String text, Throwable cause) {
    super(text, cause);
  }
}
