package io.sentinelha.core.status;

import java.time.Duration;

/** Formats a duration for a finding, in one unit that suits its size. */
public final class RoughDuration {
  private RoughDuration() {}

  public static String of(long millis) {
    Duration time = Duration.ofMillis(Math.max(0, millis));
    if (time.toMinutes() < 2) {
      return time.toSeconds() + " s";
    }
    return time.toHours() < 2 ? time.toMinutes() + " min" : time.toHours() + " h";
  }
}
