package io.sentinelha.cli.init;

import java.util.Locale;

/**
 * The steps that replace a key which all machines share. Each is installed everywhere before the
 * next, so that every process accepts whatever another one uses.
 */
enum ReplacementStep {
  /** The new key is accepted, and the old one is still used. */
  TRUST,
  /** The new key is used, and the old one is still accepted. */
  SWITCH,
  /** Only the new key is left. A directory without a replacement under way is at this step. */
  FINISH;

  ReplacementStep next() {
    return switch (this) {
      case TRUST -> SWITCH;
      case SWITCH -> FINISH;
      case FINISH -> TRUST;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
