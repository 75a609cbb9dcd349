package io.sentinelha.cli.base;

import java.util.List;
import java.util.Map;

/**
 * One item of the reply to SENTINEL PRECHECK, which switchover, what-if and doctor all show.
 *
 * @param master the present or possible master that it is about; empty for the whole group
 * @param node the node to change; empty for the whole group
 * @param blocks whether a switchover to that master should be refused
 */
public record PrecheckItem(
    String code, String master, String node, boolean blocks, String text, String remedy) {

  /** Fetches a group's items. If the supervisor rejects the command, one item says so. */
  public static List<PrecheckItem> fetch(SupervisorConnection session, String name) {
    try {
      return session.request(List.of("PRECHECK", name)).maps().stream()
          .map(PrecheckItem::of)
          .toList();
    } catch (CommandFailedException e) {
      if (e.status() != CommandFailedException.FAILED
          && e.status() != CommandFailedException.ACCESS_DENIED) {
        throw e;
      }
      return List.of(
          new PrecheckItem(
              "unchecked",
              "",
              "",
              false,
              "versions and logins of the data nodes were not checked: " + e.text(),
              "upgrade that supervisor, or give this user +sentinel|precheck"));
    }
  }

  private static PrecheckItem of(Map<String, String> fields) {
    return new PrecheckItem(
        fields.getOrDefault("code", ""),
        fields.getOrDefault("master", ""),
        fields.getOrDefault("node", ""),
        "yes".equals(fields.get("blocks")),
        fields.getOrDefault("text", ""),
        fields.getOrDefault("remedy", ""));
  }
}
