package io.sentinelha.testkit;

import java.io.IOException;

/**
 * Repeats a switchover whose votes were late. A leader waits one second for them, which no setting
 * lengthens, and each voter must first write to its disk. Every other failure is passed on.
 */
public final class LateVotes {

  private static final int ATTEMPTS = 6;
  private static final String REPLY = "ABORTED too few votes arrived";

  /** Requests a switchover, and throws the supervisor's error reply as the exception's message. */
  @FunctionalInterface
  public interface Attempt<T> {
    T run() throws IOException;
  }

  private LateVotes() {}

  public static <T> T retry(Attempt<T> switchover) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return switchover.run();
      } catch (IOException e) {
        if (attempt == ATTEMPTS || !String.valueOf(e.getMessage()).startsWith(REPLY)) {
          throw e;
        }
        System.out.println("repeating a switchover: " + e.getMessage());
      }
    }
  }
}
