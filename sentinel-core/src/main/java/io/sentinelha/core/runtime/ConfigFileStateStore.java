package io.sentinelha.core.runtime;

import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.SaveResult;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.state.StateStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Saves the engine's state, and settings changed at run time, to the configuration file. */
final class ConfigFileStateStore implements StateStore {

  private final ConfigFile file;
  private final Map<String, List<List<String>>> changed = new ConcurrentHashMap<>();

  ConfigFileStateStore(ConfigFile file) {
    this.file = file;
  }

  ConfigFile file() {
    return file;
  }

  /** Takes effect with the next save. */
  void setLine(String directive, String value) {
    changed.put(directive, List.of(List.of(value)));
  }

  /** Takes effect with the next save; each user is a name followed by its ACL rules. */
  void setUsers(List<List<String>> users) {
    changed.put("user", users);
  }

  @Override
  public void save(DurableState state) throws IOException {
    SaveResult result = file.save(state, Map.copyOf(changed));
    if (!result.isSaved()) {
      throw new IOException(result.toString());
    }
  }

  @Override
  public void reserveSpace(boolean on) {
    file.keepRoom(on);
  }
}
