package io.sentinelha.core.engine;

import java.util.List;

/**
 * The settings of a Redis or Valkey server that decide what its append-only file can be relied on
 * for.
 *
 * @param syncsEveryWrite it has {@code appendonly yes} and {@code appendfsync always}. INFO does
 *     not show the first while a full sync has stopped the file
 * @param hasDualChannel Valkey then leaves the writes that arrive during a full sync out of the
 *     file
 * @param corrections the changes that such a file needs
 */
public record FileSettings(
    boolean syncsEveryWrite, boolean hasDualChannel, List<ServerSetting> corrections) {

  private static final String PREAMBLE = "aof-use-rdb-preamble";
  private static final String DUAL_CHANNEL = "dual-channel-replication-enabled";

  /** For CONFIG GET, of which servers before version 7 take one at a time. */
  public static final List<String> PATTERNS = List.of("*append*", PREAMBLE, DUAL_CHANNEL);

  /**
   * Without the first, a power cut during a rewrite shortens the file. Without the second, a
   * rewritten file without keys looks like a new disk.
   */
  private static final List<ServerSetting> NEEDED =
      List.of(
          new ServerSetting("no-appendfsync-on-rewrite", "no"), new ServerSetting(PREAMBLE, "yes"));

  public static final FileSettings NONE = new FileSettings(false, false, List.of());

  public FileSettings {
    corrections = List.copyOf(corrections);
  }

  public static FileSettings of(List<ServerSetting> found) {
    if (!found.contains(new ServerSetting("appendonly", "yes"))
        || !found.contains(new ServerSetting("appendfsync", "always"))) {
      return NONE;
    }
    return new FileSettings(
        true,
        found.contains(new ServerSetting(DUAL_CHANNEL, "yes")),
        NEEDED.stream()
            .filter(needed -> ServerSetting.text(found, needed.name()).isPresent())
            .filter(needed -> !found.contains(needed))
            .toList());
  }
}
