package io.sentinelha.server.persist;

import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.persist.load.AofCommandLoader;
import io.sentinelha.server.persist.snapshot.KeyDelay;
import io.sentinelha.server.rdb.RdbVersion;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;

/** The RDB and AOF configuration directives. */
final class PersistenceSettings {
  final SavePoints save = new SavePoints();
  final TextSetting dir = TextSetting.phrase("dir", directory(""), PersistenceSettings::directory);
  final TextSetting rdbFileName = fileName("dbfilename", "dump.rdb");
  final BoolSetting compression = new BoolSetting("rdbcompression", true);
  final TextSetting dialect = TextSetting.oneOf(RdbVersion.DIALECT, "redis", "redis", "valkey");
  final BoolSetting checksum = new BoolSetting("rdbchecksum", true);
  final BoolSetting stopOnError = new BoolSetting("stop-writes-on-bgsave-error", true);
  final BoolSetting rdbIncrementalFsync = new BoolSetting("rdb-save-incremental-fsync", true);

  final BoolSetting appendOnly = new BoolSetting("appendonly", false);
  final TextSetting appendName = fileName("appendfilename", "appendonly.aof");
  final TextSetting appendDirectory = fileName("appenddirname", "appendonlydir");
  final TextSetting appendSync =
      TextSetting.oneOf("appendfsync", "everysec", "everysec", "always", "no");
  final LongSetting rewritePercentage =
      LongSetting.of("auto-aof-rewrite-percentage", 100, 0, Integer.MAX_VALUE);
  final LongSetting rewriteSize =
      LongSetting.memory("auto-aof-rewrite-min-size", 64 << 20, 0, Long.MAX_VALUE);
  final BoolSetting timestamps = new BoolSetting("aof-timestamp-enabled", false);
  final BoolSetting preamble = new BoolSetting("aof-use-rdb-preamble", true);
  final BoolSetting loadTruncated = new BoolSetting("aof-load-truncated", true);
  final BoolSetting loadIncomplete = new BoolSetting(AofCommandLoader.ALLOW_GAPS, false);
  final BoolSetting noSyncOnRewrite = new BoolSetting("no-appendfsync-on-rewrite", false);
  final BoolSetting aofIncrementalFsync = new BoolSetting("aof-rewrite-incremental-fsync", true);

  final DataFileClaims claims = new DataFileClaims(this);

  private FileSystem fileSystem = FileSystems.getDefault();

  void fileSystem(FileSystem other) {
    fileSystem = other;
  }

  void register(DataCommandRegistry registry) {
    KeyDelay.register(registry);
    registry.setting(save);
    registry.setting(dir.guarded());
    registry.setting(rdbFileName.guarded());
    registry.setting(compression);
    registry.setting(dialect);
    registry.setting(checksum.fixed());
    registry.setting(stopOnError);
    registry.setting(rdbIncrementalFsync);
    registry.setting(appendOnly);
    registry.setting(appendName.fixed());
    registry.setting(appendDirectory.fixed());
    registry.setting(appendSync);
    registry.setting(rewritePercentage);
    registry.setting(rewriteSize);
    registry.setting(preamble);
    registry.setting(timestamps);
    registry.setting(loadTruncated);
    registry.setting(loadIncomplete);
    registry.setting(noSyncOnRewrite);
    registry.setting(aofIncrementalFsync);
  }

  private static TextSetting fileName(String name, String value) {
    return TextSetting.phrase(
        name,
        value,
        text -> {
          if (text.isEmpty() || text.contains("/") || text.equals(".") || text.equals("..")) {
            throw new IllegalArgumentException(name + " can't be a path, just a filename");
          }
          return text;
        });
  }

  private static String directory(String text) {
    Path path = Path.of(text).toAbsolutePath().normalize();
    if (!Files.isDirectory(path)) {
      throw new IllegalArgumentException("No such file or directory");
    }
    return path.toString();
  }

  Path directory() {
    return fileSystem.getPath(dir.value());
  }

  Path rdbFile() {
    return directory().resolve(rdbFileName.value());
  }

  Path appendDirectory() {
    return directory().resolve(appendDirectory.value());
  }
}
