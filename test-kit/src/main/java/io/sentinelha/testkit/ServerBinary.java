package io.sentinelha.testkit;

/** The third-party servers that {@code bin/test --all} provides to second-tier tests. */
public enum ServerBinary {
  /** The redis-server on the PATH: Redis 7.0 on Debian 12. */
  REDIS,
  /** The program that NEWER_SERVER names: Redis 8. */
  REDIS_8,
  /** The program that VALKEY_SERVER names: Valkey 9. */
  VALKEY_9;

  /**
   * Returns the program to run.
   *
   * @throws IllegalStateException in the first tier, or if the program's variable is not set
   */
  public String path() {
    requireSecondTier(name());
    return switch (this) {
      case REDIS -> "redis-server";
      case REDIS_8 -> fromEnvironment("NEWER_SERVER", name());
      case VALKEY_9 -> fromEnvironment("VALKEY_SERVER", name());
    };
  }

  /** The program that OLDER_SERVER names: Redis 6.2, which tests use only as a source. */
  public static String olderPath() {
    requireSecondTier("Redis 6.2");
    return fromEnvironment("OLDER_SERVER", "Redis 6.2");
  }

  /** Fails even where Redis is installed, so that the first tier never comes to depend on it. */
  private static void requireSecondTier(String server) {
    if ("first".equals(System.getProperty("tier"))) {
      throw new IllegalStateException(
          "a first-tier test starts " + server + "; mark the test @NeedsRedis");
    }
  }

  private static String fromEnvironment(String variable, String server) {
    String path = System.getenv(variable);
    if (path == null || path.isEmpty()) {
      throw new IllegalStateException(
          variable + " is not set; point it to a " + server + " server, or run bin/test --all");
    }
    return path;
  }
}
