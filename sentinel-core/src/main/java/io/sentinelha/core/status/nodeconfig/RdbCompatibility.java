package io.sentinelha.core.status.nodeconfig;

import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.quorum.snapshot.ServerVersion;
import java.util.Optional;
import java.util.OptionalInt;

/** Decides whether a data node can load a file or payload of some RDB version. */
public final class RdbCompatibility {

  private static final int LAST_SHARED_FORMAT = 11;
  private static final int FIRST_OF_VALKEY = 80;

  private RdbCompatibility() {}

  /**
   * Returns the node's product and release if it cannot load that version.
   *
   * @param written the version of the node's own payloads; without it, a release that is newer than
   *     this one is trusted to load every version of its product
   */
  public static Optional<String> tooOld(NodeFacts node, int format, OptionalInt written) {
    return node.server()
        .version()
        .filter(version -> !loads(version, format, written))
        .map(Object::toString);
  }

  /** Whether a node can load the snapshots of a release; true if either release is unknown. */
  public static boolean loadsSnapshotOf(NodeFacts node, Optional<ServerVersion> source) {
    return node.server().version().flatMap(own -> source.map(own::loadsDumpOf)).orElse(true);
  }

  private static boolean loads(ServerVersion node, int format, OptionalInt written) {
    int newest = written.orElse(node.isKnown() ? node.rdbVersion() : Integer.MAX_VALUE);
    return switch (node.product()) {
      case BUNDLED -> ServerVersion.isLoadedByBundled(format);
      case REDIS -> format <= newest && format < FIRST_OF_VALKEY;
      case VALKEY ->
          format <= LAST_SHARED_FORMAT || (format >= FIRST_OF_VALKEY && format <= newest);
    };
  }
}
