package io.sentinelha.server.command.string;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Items;
import org.jspecify.annotations.Nullable;

/** The conditions of SET and DELEX, which compare a string or its digest with an argument. */
enum ValueCondition {
  IFEQ,
  IFNE,
  IFDEQ,
  IFDNE;

  private static final int DIGEST_LENGTH = 16;

  /** Tests a string item, or null for a missing key, which differs from every value. */
  boolean holds(@Nullable Object string, Slice operand) {
    boolean wantsMatch = this == IFEQ || this == IFDEQ;
    return wantsMatch == (string != null && matches(Items.text(string), operand));
  }

  private boolean matches(Slice value, Slice operand) {
    if (this == IFEQ || this == IFNE) {
      return value.sameAs(operand);
    }
    if (operand.length() != DIGEST_LENGTH) {
      throw CommandError.of("ERR must be exactly 16 hexadecimal characters");
    }
    return Xxh3.hex(value).equalsIgnoreCase(operand.toString());
  }
}
