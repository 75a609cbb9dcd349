package io.sentinelha.testkit;

/** Chooses between the short form of an exploration, for CI, and that of {@code make soak}. */
public final class Soak {

  private static final boolean IS_ON = Boolean.getBoolean("soak");

  private Soak() {}

  public static boolean isOn() {
    return IS_ON;
  }

  public static <T> T choose(T inCi, T inSoak) {
    return IS_ON ? inSoak : inCi;
  }

  /** A number of rounds or seeds, which the system property overrides. */
  public static int count(String property, int inCi, int inSoak) {
    return Integer.getInteger(property, choose(inCi, inSoak));
  }
}
