package io.sentinelha.cli.hook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.core.lifecycle.NodeFiles;
import io.sentinelha.quorum.standby.WriteStop;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbScanner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/** The files that a Redis or Valkey server would load, according to its configuration. */
record DataFiles(Map<String, String> directives) {

  /** An empty file beside the snapshot. A snapshot that is newer was written at the shutdown. */
  private static final String STOP_MARKER = "sentinel-ha-stopping";

  private static final int STANDARD_MAX_LAG = 10;

  static DataFiles of(Path config) {
    return new DataFiles(ServerDirectives.read(config));
  }

  private Path directory() {
    return Path.of(directives.getOrDefault("dir", "."));
  }

  /** The arguments of {@code replicaof} with which the server would start on its own. */
  String savedMaster() {
    return directives.getOrDefault("replicaof", "no one");
  }

  static void saveMaster(Path config, String replicaOf) throws IOException {
    append(config, "replicaof " + replicaOf);
  }

  /** Makes the server refuse writes as a stopped source does, unless its file says so already. */
  void saveStop(Path config) throws IOException {
    WriteStop saved =
        new WriteStop(minReplicas("to-write", 0), minReplicas("max-lag", STANDARD_MAX_LAG));
    if (!saved.isStopped()) {
      WriteStop stop = saved.stopped();
      append(
          config,
          "min-replicas-to-write "
              + stop.minReplicas()
              + "\nmin-replicas-max-lag "
              + stop.maxLagSeconds());
    }
  }

  private int minReplicas(String suffix, int standard) {
    String value = directives.getOrDefault("min-replicas-" + suffix, "");
    return value.matches("\\d{1,9}") ? Integer.parseInt(value) : standard;
  }

  /**
   * Appends directives, since the last one wins. The hook runs as root and the server can replace
   * its file, so a link is not followed.
   */
  private static void append(Path config, String lines) throws IOException {
    try (FileChannel file =
        FileChannel.open(config, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS)) {
      long size = file.size();
      ByteBuffer line = UTF_8.encode("\n" + lines + "\n");
      try {
        while (line.hasRemaining()) {
          file.write(line);
        }
        file.force(true);
      } catch (IOException e) {
        file.truncate(size); // Half a line would keep the server from starting.
        throw e;
      }
    }
  }

  /**
   * With an append-only file, the server ignores a snapshot. Without save points, a snapshot is
   * only what its last full sync has left.
   */
  NodeFiles describe() {
    if (directives.getOrDefault("appendonly", "no").equalsIgnoreCase("yes")) {
      boolean exists =
          Files.exists(file("appenddirname", "appendonlydir"))
              || Files.exists(file("appendfilename", "appendonly.aof"));
      return exists ? NodeFiles.WITHOUT_POSITION : NodeFiles.NONE;
    }
    Path snapshot = file("dbfilename", "dump.rdb");
    return "".equals(directives.get("save")) || !Files.exists(snapshot)
        ? NodeFiles.NONE
        : describe(snapshot);
  }

  private NodeFiles describe(Path snapshot) {
    try (InputStream in = Files.newInputStream(snapshot)) {
      RdbScanner scanner = new RdbScanner(RdbInput.of(in, Files.size(snapshot)));
      boolean hasKeys = scanner.readHeader();
      if (hasKeys && scanner.replicationId().isEmpty()) {
        return isFinal(snapshot) ? NodeFiles.WITHOUT_POSITION : NodeFiles.SNAPSHOT_WITHOUT_ID;
      }
      return new NodeFiles(
          isFinal(snapshot) ? NodeFiles.Kind.FINAL_SNAPSHOT : NodeFiles.Kind.SNAPSHOT,
          scanner.replicationId().orElse("?"),
          scanner.replicationOffset().orElse(0L));
    } catch (IOException e) {
      // The server may know a newer format. Otherwise it reports the damage itself.
      return NodeFiles.WITHOUT_POSITION;
    }
  }

  private boolean isFinal(Path snapshot) throws IOException {
    return Files.exists(stopMarker())
        && Files.getLastModifiedTime(snapshot).compareTo(Files.getLastModifiedTime(stopMarker()))
            >= 0;
  }

  /** Call it just before the server gets its SIGTERM. */
  void markStopping() throws IOException {
    markRunning();
    Files.createFile(stopMarker());
  }

  /** Call it before the server starts, because its next snapshot is not the final one. */
  void markRunning() throws IOException {
    Files.deleteIfExists(stopMarker());
  }

  Path stopMarker() {
    return directory().resolve(STOP_MARKER);
  }

  private Path file(String directive, String standard) {
    return directory().resolve(directives.getOrDefault(directive, standard));
  }
}
