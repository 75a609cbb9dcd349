package io.sentinelha.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.server.rdb.RdbBatch;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbReader;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * These files imitate those of Valkey 9.2, and of Redis 8.10 and 8.12. No server has written them.
 */
final class NewerSnapshotsTest {

  private static final String END = "\377" + "\0".repeat(8);
  private static final String PATH_HASH = "\027\1k\1\1p\1\1f\1v";
  private static final String COMPRESSED = "VCS\1\1\0\1\4\"M\030";

  /** Its ID, 63, would be too long for the name of a key in this file. */
  private static final String TEMPLATE = "\362\077\1\1f";

  @TempDir private Path directory;

  @Test
  void aRestoreNamesWhatItCannotReadAndDoesNotCallItDamage() throws IOException {
    assertNotRestored("VALKEY081" + PATH_HASH, "contains a path hash");
    assertNotRestored("VALKEY081" + TEMPLATE, "contains the type or opcode 242");
    assertNotRestored("REDIS0015" + TEMPLATE, "contains a compact hash");
    assertNotRestored("REDIS0017\041\1k\1v", "contains a compressed bitmap");
    assertNotRestored("REDIS0017\042\1k\1v", "contains a set with expiring members");
    assertNotRestored("REDIS0017\043\1k\1v", "contains a set with expiring members");
    assertNotRestored(COMPRESSED, "rdbcompression yes");
  }

  @Test
  void theSameBytesAreDamageInOlderVersions() throws IOException {
    assertNotRestored("VALKEY080" + PATH_HASH, "is damaged");
    assertNotRestored("REDIS0014" + TEMPLATE, "is damaged");
  }

  @Test
  void theBundledServerNamesWhatItCannotLoad() {
    assertNotLoaded(
        "VALKEY081" + PATH_HASH, "a path hash of Valkey 9.2, which this server does not");
    assertNotLoaded("REDIS0015", "unsupported RDB version 0015");
    assertNotLoaded(COMPRESSED, "rdbcompression yes");
  }

  @Test
  void aLossOfDataDoesNotPushOutABackupWhoseKeysCannotBeCounted() throws IOException {
    BackupWorth worth = new BackupWorth(Map.of());
    Path full = write("VALKEY081" + PATH_HASH.repeat(100));
    Path oneString = write("VALKEY081\0\1k\1v");

    assertThat(worth.whyKeep(full, oneString)).isPresent();
    assertThat(worth.whyKeep(full, write("VALKEY081" + PATH_HASH))).isPresent();
    assertThat(worth.whyKeep(full, write("VALKEY081" + PATH_HASH.repeat(90)))).isEmpty();
    assertThat(worth.whyKeep(write("VALKEY080" + PATH_HASH.repeat(100)), oneString)).isEmpty();
  }

  private void assertNotRestored(String content, String message) throws IOException {
    try (BackupFile file = new BackupFile("backup", FileChannel.open(write(content)))) {
      assertThatThrownBy(() -> file.next(file.scan())).hasMessageContaining(message);
    }
  }

  private static void assertNotLoaded(String content, String message) {
    byte[] file = (content + END).getBytes(ISO_8859_1);
    RdbReader reader =
        new RdbReader(
            RdbInput.of(new ByteArrayInputStream(file), file.length),
            new EncodingLimits(new SplittableRandom(1)));
    assertThatThrownBy(() -> reader.read(RdbBatch::clear)).hasMessageContaining(message);
  }

  private Path write(String content) throws IOException {
    return Files.writeString(
        Files.createTempFile(directory, "", ".rdb"), content + END, ISO_8859_1);
  }
}
