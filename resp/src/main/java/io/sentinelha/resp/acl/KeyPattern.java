package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;

/**
 * An ACL key pattern with its read and write permissions.
 *
 * @param text the pattern, one character per byte
 */
record KeyPattern(String text, boolean read, boolean write, Glob glob) {

  static KeyPattern of(String text, boolean read, boolean write) {
    return new KeyPattern(text, read, write, Glob.of(Bytes.of(text.getBytes(ISO_8859_1))));
  }

  /** This pattern with the permissions of both. */
  KeyPattern with(KeyPattern other) {
    return new KeyPattern(text, read || other.read, write || other.write, glob);
  }

  boolean allows(Bytes key, KeyAccess use) {
    return allows(use) && glob.matches(key);
  }

  /** Whether it permits this kind of access to every key. */
  boolean allowsAll(KeyAccess use) {
    return allows(use) && text.equals("*");
  }

  private boolean allows(KeyAccess use) {
    return (!use.reads() || read) && (!use.writes() || write);
  }

  String rule() {
    return (read && write ? "~" : read ? "%R~" : "%W~") + text;
  }
}
