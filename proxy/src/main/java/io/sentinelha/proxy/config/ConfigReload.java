package io.sentinelha.proxy.config;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies masters, logins, certificates and limits from a newly read configuration into the running
 * one.
 *
 * @param applied the names of the directives that have changed
 * @param needRestart the names of those that differ but cannot change
 * @param added the masters that the proxy must begin to serve
 * @param removed the names of those that it must stop serving
 * @param refused why other masters cannot be added
 */
public record ConfigReload(
    List<String> applied,
    List<String> needRestart,
    List<MasterSection> added,
    List<String> removed,
    List<String> refused) {
  private static final Set<String> RELOADABLE =
      Set.of(
          "masteruser",
          "masterauth",
          "sentinel-user",
          "sentinel-pass",
          "source-user",
          "source-pass",
          "source-sentinel-user",
          "source-sentinel-pass",
          "moving-host",
          "maxclients",
          "maxmemory-clients",
          "timeout",
          "tcp-keepalive",
          "shutdown-timeout",
          "share-writes",
          "wait-replicas",
          "wait-timeout");
  private static final Set<String> FIXED_TLS =
      Set.of("tls-port", "tls-replica-port", "tls-standby-port", "tls-replication");

  public static ConfigReload apply(ProxyConfig running, ProxyConfig next) {
    ConfigReload reload =
        new ConfigReload(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    reload.copy(running.settings, next.settings);
    reload.copyMasters(running.masters, next.masters);
    return reload;
  }

  private void copyMasters(List<MasterSection> running, List<MasterSection> next) {
    List<String> names = next.stream().map(master -> master.name).toList();
    running.stream()
        .map(master -> master.name)
        .filter(name -> !names.contains(name))
        .forEach(removed::add);
    running.removeIf(master -> removed.contains(master.name));
    for (MasterSection master : next) {
      Optional<MasterSection> same =
          running.stream().filter(m -> m.name.equals(master.name)).findFirst();
      // With reuse-port the kernel would accept the port, and mix the clients of both masters.
      Optional<MasterSection> owner = running.stream().filter(master::overlaps).findFirst();
      if (same.isPresent()) {
        copy(same.get().settings, master.settings);
      } else if (owner.isPresent()) {
        refused.add(
            refusal(master, owner.get().name + " keeps that port or socket until a restart"));
      } else {
        running.add(master);
        added.add(master);
      }
    }
    // As after a restart, because the port in moving-host stands for that of the first master.
    running.sort(Comparator.comparingInt(master -> names.indexOf(master.name)));
    if (!added.isEmpty() || !removed.isEmpty()) {
      applied.add("master");
    }
  }

  public static String refusal(MasterSection master, String reason) {
    return "Cannot add the master %s: %s. Correct that, and reload again"
        .formatted(master.name, reason);
  }

  private void copy(Settings running, Settings next) {
    Map<String, String> changes = new LinkedHashMap<>();
    for (Setting setting : next.all()) {
      String name = setting.name();
      Setting current = running.find(name);
      if (current == null || current.get().equals(setting.get())) {
        continue;
      }
      if (name.equals("wait-replicas") && forwards(running)) {
        needRestart.add(
            name); // The two exclude each other, and only a restart ends the forwarding.
      } else if (RELOADABLE.contains(name)
          || (name.matches("(source-)?tls-.*") && !FIXED_TLS.contains(name))) {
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

  private static boolean forwards(Settings section) {
    Setting forward = section.find("source-forward");
    return forward != null && forward.get().equals("yes");
  }
}
