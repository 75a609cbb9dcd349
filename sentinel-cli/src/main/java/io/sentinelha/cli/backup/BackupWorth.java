package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.status.nodeconfig.RdbCompatibility;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.server.rdb.RdbVersion;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Decides whether a backup can take the place of an older one. After a loss of data, or during an
 * upgrade, a scheduled backup would otherwise push out the only files that can help.
 *
 * @param nodes the INFO reply of each node that answered
 */
record BackupWorth(Map<Endpoint, NodeFacts> nodes) {

  private static final int SHRINK_FACTOR = 10;

  /** Above this size, files of similar size are taken to have similar content, without a scan. */
  private static final long LARGE_BYTES = 1 << 20;

  /** Whether every node can load the snapshots of this one. */
  boolean allLoadSnapshotOf(NodeFacts source) {
    return nodes.values().stream()
        .allMatch(node -> RdbCompatibility.loadsSnapshotOf(node, source.server().version()));
  }

  /** Names a node that cannot load this version, with its release. */
  Optional<String> whyUnloadable(RdbVersion version) {
    return nodes.entrySet().stream()
        .flatMap(node ->
            RdbCompatibility.tooOld(node.getValue(), version.number(), OptionalInt.empty())
                .map(release -> node.getKey() + " runs " + release)
                .stream())
        .map(node -> "%s, which cannot load RDB version %d".formatted(node, version.number()))
        .findFirst();
  }

  /** Why the older file is still worth keeping beside the newer one; empty if it is not. */
  Optional<String> whyKeep(Path older, Path newer) {
    try (BackupFile before = open(older);
        BackupFile after = open(newer)) {
      if (whyUnloadable(after.scan().version()).isPresent()
          && whyUnloadable(before.scan().version()).isEmpty()) {
        return Optional.of("every node can load it, but not the new backup");
      }
      return whyMoreData(before, after);
    } catch (IOException | CommandFailedException e) {
      return Optional.empty(); // A restore could not use it either.
    }
  }

  private static Optional<String> whyMoreData(BackupFile before, BackupFile after)
      throws IOException {
    boolean hasHalved = before.size() >= 2 * after.size();
    if (after.size() > LARGE_BYTES && !hasHalved) {
      return Optional.empty();
    }
    try {
      long enough = Math.max(1, SHRINK_FACTOR * keys(after, Long.MAX_VALUE));
      return keys(before, enough) < enough
          ? Optional.empty()
          : Optional.of("it has at least ten times the keys of the new backup");
    } catch (RdbScanner.UnsupportedContentException e) {
      // A server can still start from such a file.
      return hasHalved
          ? Optional.of(
              "it has at least twice the size of the new backup, and the keys cannot be counted")
          : Optional.empty();
    }
  }

  /** A file that cannot be read as far as its first key may have keys. */
  static boolean mayHaveKeys(Path path) {
    try (BackupFile file = open(path)) {
      return RdbVersion.hasSignature(file.header()) && file.next(file.scan()) != null;
    } catch (IOException | CommandFailedException e) {
      return Files.exists(path);
    }
  }

  /** Whether the file has content, but is no RDB file. */
  static boolean isForeign(Path path) {
    try (BackupFile file = open(path)) {
      return file.size() > 0 && !RdbVersion.hasSignature(file.header());
    } catch (IOException | CommandFailedException e) {
      return false;
    }
  }

  private static BackupFile open(Path path) throws IOException {
    return new BackupFile(path.toString(), FileChannel.open(path));
  }

  private static long keys(BackupFile file, long atMost) throws IOException {
    RdbScanner scanner = file.scan();
    long keys = 0;
    while (keys < atMost && scanner.next() != null) {
      keys++;
    }
    return keys;
  }
}
