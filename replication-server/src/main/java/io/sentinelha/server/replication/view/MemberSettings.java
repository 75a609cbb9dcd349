package io.sentinelha.server.replication.view;

import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.resp.config.ConfigStore;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.io.IOException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the settings that a member of a lossless group needs, whatever its configuration says. */
record MemberSettings(CommandServer server, ReplicationSettings settings) {

  private static final Logger log = LoggerFactory.getLogger(MemberSettings.class);

  /** Turns on the settings without which a master would answer alone. */
  void restore(ServerState state, boolean hadSyncReads) {
    if (settings.syncReplicas.value() == 0) {
      int k = state.view().map(view -> view.newestSet().syncReplicas()).orElse(1);
      log.warn("This server belongs to a lossless group, so sync-replicas is set to {}", k);
      change(settings.syncReplicas, Integer.toString(k));
    }
    if (hadSyncReads && !settings.syncReads.value()) {
      log.warn("sync-reads stays on, as before the restart. CONFIG SET sync-reads no turns it off");
      change(settings.syncReads, "yes");
    }
  }

  /** Records membership in the configuration file, which is all that outlasts a lost disk. */
  void requireTerm(boolean isMember) {
    if (settings.requiresTerm.value() == isMember) {
      return;
    }
    String value = isMember ? "yes" : "no";
    change(settings.requiresTerm, value);
    ConfigStore file = server.configFile();
    String problem = "there is no configuration file";
    if (!file.path().isEmpty()) {
      try {
        file.rewrite(server.settings());
        return;
      } catch (IOException e) {
        problem = e.toString();
      }
    }
    log.warn(
        "sync-requires-term {} cannot be saved: {}. Start this server with that directive. It"
            + " keeps a member that has lost its disk from confirming writes outside its group",
        value,
        problem);
  }

  private void change(Setting setting, String value) {
    try {
      server.settings().change(Map.of(setting.name(), value));
    } catch (Settings.RefusedException e) {
      throw new IllegalStateException(e);
    }
  }
}
