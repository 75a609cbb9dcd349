package io.sentinelha.server.rdb;

/** A part of an RDB file other than an item. */
@SuppressWarnings("ArrayRecordComponent") // Never compared with equals.
public sealed interface RdbEntry {

  /** The file has no idle time or frequency for the key. */
  int UNKNOWN = -1;

  /** An auxiliary field, such as {@code repl-id}. */
  record Aux(String name, String value) implements RdbEntry {}

  /** The following keys belong to this database. */
  record Select(long database) implements RdbEntry {}

  /** An untrusted hint at the number of keys in the current database. */
  record SizeHint(long keys) implements RdbEntry {}

  record Library(byte[] source) implements RdbEntry {}
}
