package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.ProgressBar;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.server.rdb.RdbValueSplitter;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What a verified file holds within the scope of a restore. */
final class BackupContents {

  /** The least that a server adds to a key and its value. */
  private static final int KEY_OVERHEAD = 24;

  /** Decoding needs a multiple of a value's size, so larger ones are read in parts. */
  private static final int MAX_DECODED_BYTES = 8 << 20;

  private final RdbScanner scanner;
  private final Map<Integer, RdbScanner.Key> smallestByType = new HashMap<>();
  private final Map<String, RdbScanner.Key> smallestByModuleType = new HashMap<>();
  private final Map<RdbValueSplitter.Recipe, RdbScanner.Key> largeByRecipe = new HashMap<>();
  private final LargestRequests withParts = new LargestRequests();
  private final LargestRequests withoutParts = new LargestRequests();
  private final Set<Long> databases = new TreeSet<>();
  private long lastDatabase = -1;
  private long keys;
  private long expired;
  private long memory;
  private boolean mayBeMisread;

  private BackupContents(RdbScanner scanner) {
    this.scanner = scanner;
  }

  /** Reads the whole file, and fails the command if it is damaged. */
  static BackupContents verify(BackupFile file, RestoreScope scope, PrintWriter err) {
    BackupContents contents = new BackupContents(file.scan());
    try (ProgressBar bar = ProgressBar.of(err, "verifying", file.size())) {
      RdbScanner.Key key;
      while ((key = file.next(contents.scanner)) != null) {
        if (scope.selects(key)) {
          contents.add(key, scope);
        }
        bar.update(key.end());
      }
    }
    if (!contents.scanner.hasChecksum()) {
      decodeValues(file, err);
    }
    return contents;
  }

  private void add(RdbScanner.Key key, RestoreScope scope) {
    if (scope.hasExpired(key)) {
      expired++;
      return;
    }
    keys++;
    memory += KEY_OVERHEAD + key.name().length() + key.memory();
    if (key.database() != lastDatabase) {
      lastDatabase = key.database();
      databases.add(lastDatabase);
    }
    mayBeMisread |= scope.sizes().mayBeMisread(key, scanner.version());
    withoutParts.addWhole(key);
    if (scope.sizes().needsParts(key, scanner.version())) {
      withParts.addInParts(key);
      largeByRecipe.put(RdbValueSplitter.recipe(key.type(), scanner.version()).orElseThrow(), key);
    } else {
      withParts.addWhole(key);
    }
    if (key.moduleType().isEmpty()) {
      smallestByType.merge(key.type(), key, BackupContents::smaller);
    } else {
      smallestByModuleType.merge(key.moduleType(), key, BackupContents::smaller);
    }
  }

  private static RdbScanner.Key smaller(RdbScanner.Key one, RdbScanner.Key other) {
    return length(other) < length(one) ? other : one;
  }

  private static long length(RdbScanner.Key key) {
    return key.end() - key.start();
  }

  private static void decodeValues(BackupFile file, PrintWriter err) {
    RdbScanner scanner = file.scan();
    try (ProgressBar bar = ProgressBar.of(err, "decoding", file.size())) {
      RdbScanner.Key key;
      while ((key = file.next(scanner)) != null) {
        try {
          if (Math.max(length(key), key.memory()) <= MAX_DECODED_BYTES) {
            scanner.validate(key, file.read(key.start(), (int) length(key)));
          } else if (RdbValueSplitter.recipe(key.type(), scanner.version()).isPresent()) {
            RdbValueSplitter.split(
                file::from, key, scanner.version(), new byte[0], (command, growth) -> {});
          }
        } catch (IOException e) {
          throw file.damaged(e.getMessage() + " of the value of " + quoted(key));
        }
        bar.update(key.end());
      }
    }
  }

  static String quoted(RdbScanner.Key key) {
    return TextValidator.quoted(key.name().text());
  }

  /** The facts that do not depend on the scope. */
  RdbScanner file() {
    return scanner;
  }

  /** Without those that have expired. */
  long keys() {
    return keys;
  }

  long expired() {
    return expired;
  }

  /** A low estimate of what the keys need on a server. */
  long memory() {
    return memory;
  }

  /** Those that have keys, in ascending order. */
  List<Long> databases() {
    return List.copyOf(databases);
  }

  LargestRequests largestRequests(boolean usesParts) {
    return usesParts ? withParts : withoutParts;
  }

  /** See {@link RequestSizes#mayBeMisread}. */
  boolean mayBeMisread() {
    return mayBeMisread;
  }

  boolean hasLargeKeys() {
    return !largeByRecipe.isEmpty();
  }

  /** One request of each kind that builds the large keys. All touch only a temporary key. */
  List<List<String>> sampleCommandsOfParts() {
    List<List<String>> samples = new ArrayList<>();
    largeByRecipe.forEach(
        (recipe, key) -> samples.addAll(LargeKeyTransfer.sampleCommands(recipe, key)));
    return samples;
  }

  /** The smallest key of each type. */
  List<RdbScanner.Key> samples() {
    return Stream.concat(smallestByType.values().stream(), smallestByModuleType.values().stream())
        .toList();
  }

  boolean hasModuleValues() {
    return !smallestByModuleType.isEmpty();
  }
}
