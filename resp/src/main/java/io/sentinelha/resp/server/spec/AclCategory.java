package io.sentinelha.resp.server.spec;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The command categories of ACL rules, in the order of ACL CAT. */
public enum AclCategory {
  KEYSPACE,
  READ,
  WRITE,
  SET,
  SORTEDSET,
  LIST,
  HASH,
  STRING,
  BITMAP,
  HYPERLOGLOG,
  GEO,
  STREAM,
  PUBSUB,
  ADMIN,
  FAST,
  SLOW,
  BLOCKING,
  DANGEROUS,
  CONNECTION,
  TRANSACTION,
  SCRIPTING;

  private final String word = name().toLowerCase(Locale.ROOT);

  /** As on the wire, without the {@code @}. */
  public String word() {
    return word;
  }

  /** The category of that name, in any case. */
  public static Optional<AclCategory> named(String name) {
    return Arrays.stream(values()).filter(c -> c.word.equalsIgnoreCase(name)).findFirst();
  }
}
