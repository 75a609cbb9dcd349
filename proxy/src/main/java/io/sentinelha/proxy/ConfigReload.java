package io.sentinelha.proxy;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Copies logins, certificates and limits from a newly read configuration into the running one.
 *
 * @param applied the names of the directives that have changed
 * @param needRestart the names of those that differ but cannot change
 */
record ConfigReload(List<String> applied, List<String> needRestart) {
  private static final Set<String> RELOADABLE =
      Set.of(
          "masteruser",
          "masterauth",
          "sentinel-user",
          "sentinel-pass",
          "moving-host",
          "maxclients",
          "maxmemory-clients",
          "timeout",
          "tcp-keepalive",
          "shutdown-timeout",
          "wait-timeout");
  private static final Set<String> FIXED_TLS =
      Set.of("tls-port", "tls-replica-port", "tls-replication");

  static ConfigReload apply(ProxyConfig running, ProxyConfig next) {
    ConfigReload reload = new ConfigReload(new ArrayList<>(), new ArrayList<>());
    reload.copy(running.settings, next.settings);
    for (MasterSection master : running.masters) {
      next.masters.stream()
          .filter(other -> other.name.equals(master.name))
          .forEach(other -> reload.copy(master.settings, other.settings));
    }
    if (!names(running).equals(names(next))) {
      reload.needRestart.add("master");
    }
    return reload;
  }

  private static Set<String> names(ProxyConfig config) {
    return Set.copyOf(config.masters.stream().map(master -> master.name).toList());
  }

  private void copy(Settings running, Settings next) {
    Map<String, String> changes = new LinkedHashMap<>();
    for (Setting setting : next.all()) {
      String name = setting.name();
      Setting current = running.find(name);
      if (current == null || current.get().equals(setting.get())) {
        continue;
      }
      if (RELOADABLE.contains(name) || (name.startsWith("tls-") && !FIXED_TLS.contains(name))) {
        changes.put(name, setting.get());
      } else {
        needRestart.add(name);
      }
    }
    try {
      running.change(changes);
    } catch (Settings.RefusedException e) {
      throw new IllegalStateException(e.name() + " was valid when it was read", e);
    }
    applied.addAll(changes.keySet());
  }
}
