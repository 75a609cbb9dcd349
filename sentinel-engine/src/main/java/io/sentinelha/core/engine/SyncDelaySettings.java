package io.sentinelha.core.engine;

import java.util.ArrayList;
import java.util.List;

/** The server settings with which a master delays a full sync. */
public final class SyncDelaySettings {

  /** Selects the three settings in CONFIG GET. */
  public static final String PATTERN = "repl-diskless-sync*";

  public static final String DISKLESS = "repl-diskless-sync";
  public static final String DELAY = "repl-diskless-sync-delay";
  public static final String MAX_REPLICAS = "repl-diskless-sync-max-replicas";

  /** The servers' default. Supervisors need one or two seconds, and more on a busy machine. */
  private static final int MIN_DELAY_SECONDS = 5;

  public static final ServerSetting DISKLESS_ON = new ServerSetting(DISKLESS, "yes");
  private static final ServerSetting DISKLESS_OFF = new ServerSetting(DISKLESS, "no");

  private SyncDelaySettings() {}

  /** The changes that a master with these settings needs. Older servers lack some of them. */
  public static List<ServerSetting> neededChanges(List<ServerSetting> found, int replicas) {
    List<ServerSetting> changes = new ArrayList<>();
    if (found.contains(DISKLESS_OFF)) {
      changes.add(DISKLESS_ON);
    }
    if (ServerSetting.number(found, DELAY).orElse(MIN_DELAY_SECONDS) < MIN_DELAY_SECONDS) {
      changes.add(ServerSetting.of(DELAY, MIN_DELAY_SECONDS));
    }
    // The delay ends as soon as this many replicas wait.
    int enough = ServerSetting.number(found, MAX_REPLICAS).orElse(0);
    if (enough > 0 && enough <= replicas) {
      changes.add(ServerSetting.of(MAX_REPLICAS, 0));
    }
    return changes;
  }
}
