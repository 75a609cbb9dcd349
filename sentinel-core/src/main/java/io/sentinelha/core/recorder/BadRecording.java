package io.sentinelha.core.recorder;

/** Thrown when the bytes of a recording cannot be decoded. */
final class BadRecording extends RuntimeException {

  private static final long serialVersionUID = 1L;

  BadRecording(String text) {
    super(text);
  }

  BadRecording(String text, Throwable cause) {
    super(text, cause);
  }

  String text() {
    return String.valueOf(getMessage());
  }
}
