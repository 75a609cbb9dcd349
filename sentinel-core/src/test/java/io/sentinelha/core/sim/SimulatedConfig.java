package io.sentinelha.core.sim;

import io.sentinelha.core.engine.FileSettings;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.PartitionMark;
import io.sentinelha.core.engine.ServerSetting;
import io.sentinelha.core.engine.SyncDelaySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A server's settings as CONFIG shows them, and its configuration file. A server has no file unless
 * a test gives it one; it then restarts with the settings that it had.
 */
final class SimulatedConfig {

  private static final String MIN_REPLICAS = "min-replicas-to-write";
  private static final String MAX_LAG = "min-replicas-max-lag";

  private record Saved(Map<String, String> sync, Guard guard) {}

  private final SimulatedDataServer server;
  private final Map<String, String> sync = new TreeMap<>();
  private Optional<Saved> file = Optional.empty();

  boolean isDenied;
  boolean isReadOnly;
  boolean hasUserLines;

  /** The requests of {@link #read}, {@link #set} and {@link #save} that it has received. */
  int requests;

  int rewrites;

  SimulatedConfig(SimulatedDataServer server) {
    this.server = server;
  }

  /** It was started from a file with these settings of full syncs. */
  void startFromFile(Map<String, String> settings) {
    sync.putAll(settings);
    file = Optional.of(new Saved(Map.copyOf(sync), server.guard()));
  }

  boolean hasFile() {
    return file.isPresent();
  }

  Map<String, String> running() {
    return Map.copyOf(sync);
  }

  Map<String, String> saved() {
    return file.orElseThrow().sync;
  }

  Guard savedGuard() {
    return file.orElseThrow().guard;
  }

  void restart() {
    file.ifPresent(saved -> {
      sync.putAll(saved.sync);
      server.setGuard(saved.guard);
    });
  }

  /** CONFIG REWRITE; returns whether it succeeded. */
  boolean rewrite() {
    if (file.isEmpty() || isReadOnly || isDenied) {
      return false;
    }
    rewrites++;
    file = Optional.of(new Saved(Map.copyOf(sync), server.guard()));
    return true;
  }

  long fullSyncDelayMillis() {
    if (file.isEmpty()) {
      return server.syncDelayMillis;
    }
    return "yes".equals(sync.get(SyncDelaySettings.DISKLESS))
        ? 1_000 * Long.parseLong(sync.getOrDefault(SyncDelaySettings.DELAY, "0"))
        : 0;
  }

  List<ServerSetting> read(LinkRequest.ReadConfig request) {
    requests++;
    List<ServerSetting> found = new ArrayList<>();
    if (request.pattern().equals(PartitionMark.PATTERN)) {
      found.add(ServerSetting.of(MIN_REPLICAS, server.guard().minReplicas()));
      found.add(ServerSetting.of(MAX_LAG, server.guard().maxLagSeconds()));
    } else {
      sync.forEach((name, value) -> found.add(new ServerSetting(name, value)));
    }
    return isDenied ? List.of() : found;
  }

  /** Empty if CONFIG is denied. */
  Optional<FileSettings> fileSettings() {
    List<ServerSetting> found = new ArrayList<>();
    sync.forEach((name, value) -> found.add(new ServerSetting(name, value)));
    found.add(new ServerSetting("appendonly", server.isAppendOnly ? "yes" : "no"));
    found.add(new ServerSetting("appendfsync", server.syncsEveryWrite ? "always" : "everysec"));
    if (server.aof.hasDualChannel) {
      found.add(new ServerSetting("dual-channel-replication-enabled", "yes"));
    }
    return isDenied ? Optional.empty() : Optional.of(FileSettings.of(found));
  }

  void set(LinkRequest.SetConfig request) {
    requests++;
    request.settings().forEach(this::set);
    if (request.rewrites() && !hasUserLines) {
      rewrite();
    }
  }

  boolean save(LinkRequest.SaveConfig request) {
    requests++;
    if (hasUserLines) {
      return false;
    }
    request.saved().forEach(this::set);
    boolean isSaved = rewrite();
    request.running().forEach(this::set);
    return isSaved;
  }

  private void set(ServerSetting setting) {
    Guard guard = server.guard();
    if (isDenied) {
      return;
    }
    if (setting.name().equals(MIN_REPLICAS)) {
      int replicas = Integer.parseInt(setting.value());
      server.setGuard(
          new Guard(replicas, guard.maxLagSeconds(), guard.syncReplicas(), guard.syncReads()));
    } else {
      sync.put(setting.name(), setting.value());
    }
  }
}
