package io.sentinelha.core.status;

import java.util.Optional;

/** Decides whether a data node can load a file or payload of some RDB version. */
public final class RdbCompatibility {

  private static final int LAST_SHARED_FORMAT = 11;
  private static final int FIRST_OF_VALKEY = 80;

  private RdbCompatibility() {}

  /**
   * Returns the node's product and release if it cannot load that version.
   *
   * @param info the node's INFO reply
   * @param format a version that the bundled server reads
   */
  public static Optional<String> tooOld(String info, int format) {
    return ServerVersion.parse(info).filter(node -> !loads(node, format)).map(Object::toString);
  }

  private static boolean loads(ServerVersion node, int format) {
    return switch (node.product()) {
      case BUNDLED -> true;
      case REDIS -> format <= node.rdbVersion() || (!node.isKnown() && format < FIRST_OF_VALKEY);
      case VALKEY ->
          format <= LAST_SHARED_FORMAT
              || (format >= FIRST_OF_VALKEY && format <= node.rdbVersion());
    };
  }
}
