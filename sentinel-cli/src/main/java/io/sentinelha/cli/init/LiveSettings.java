package io.sentinelha.cli.init;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.nodeconfig.SettingDrift;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The users and settings that the running group has now. A new machine starts with them, because it
 * can be promoted as soon as it runs. No server replicates either.
 *
 * @param serverLines for the server's file, without its users
 * @param supervisorSettings by the names of their directives
 */
record LiveSettings(
    List<String> serverUsers,
    List<String> serverLines,
    List<String> supervisorUsers,
    Map<String, String> supervisorSettings) {

  private static final List<String> OF_SUPERVISORS =
      List.of(
          "quorum",
          "write-safety",
          "down-after-milliseconds",
          "failover-timeout",
          AcceptedDifferences.OPTION);

  static LiveSettings read(SupervisorClient supervisor, String name) {
    Endpoint address = supervisor.masterAddress(name);
    Map<String, String> settings = new LinkedHashMap<>();
    GroupStatus group = supervisor.group(name);
    OF_SUPERVISORS.stream()
        .filter(setting -> !group.setting(setting).isEmpty())
        .forEach(setting -> settings.put(setting, group.setting(setting)));
    try (NodeConnection master = supervisor.openDataNode(address);
        NodeConnection own = supervisor.openAsNode()) {
      return new LiveSettings(
          master.texts("ACL", "LIST"),
          lines(master.settings("*")),
          own.texts("ACL", "LIST"),
          settings);
    } catch (IOException e) {
      throw NodeConnection.failure(
          "nothing was changed: reading the users and settings of " + name, e);
    }
  }

  private static List<String> lines(Map<String, String> values) {
    List<String> lines = new ArrayList<>();
    for (String name : SettingDrift.COMPARED) {
      String value = values.get(name);
      if (value == null || SettingDrift.OF_WRITE_SAFETY.contains(name)) {
        continue;
      }
      if (name.equals("save") && !value.isEmpty()) {
        lines.add("save \"\""); // Otherwise the value would add to the packaged one.
      }
      boolean isList = name.matches("save|client-output-buffer-limit") && !value.isEmpty();
      lines.add(name + " " + (isList ? value : MachineFiles.quote(value)));
    }
    return lines;
  }

  /** Without the hashes of passwords. */
  @Override
  public String toString() {
    return "LiveSettings";
  }
}
