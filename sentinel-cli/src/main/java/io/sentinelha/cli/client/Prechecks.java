package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.FindingJson;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.Remedy;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the reply to SENTINEL PRECHECK, which switchover, what-if and doctor all show.
 *
 * @param remedies reads the remedy of a finding, as {@link RemedyConnection#remedy} does
 */
public record Prechecks(SupervisorConnection session, Function<JsonNode, Remedy> remedies) {

  /** The items that concern a change of master. */
  public List<Precheck.Item> fetch(String name) {
    return fetchWithNotes(name).stream().filter(item -> !FindingCode.isNote(item.code())).toList();
  }

  /** All items of a group. If the supervisor rejects the command, one item says so. */
  public List<Precheck.Item> fetchWithNotes(String name) {
    try {
      return session.request(List.of("PRECHECK", name)).maps().stream().map(this::item).toList();
    } catch (CommandFailedException e) {
      if (e.status() != CommandFailedException.FAILED
          && e.status() != CommandFailedException.ACCESS_DENIED) {
        throw e;
      }
      return List.of(
          Precheck.Item.ofGroup(
              FindingCode.UNCHECKED.advice(
                  "versions and logins of the data nodes were not checked: " + e.text(),
                  "upgrade that supervisor, or give this user +sentinel|precheck")));
    }
  }

  private Precheck.Item item(Map<String, String> fields) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    fields.forEach(json::put);
    json.put("severity", "advice").put("subject", fields.getOrDefault("node", ""));
    json.set("steps", JsonReplies.tree(fields.getOrDefault("steps", "[]"), "the supervisor"));
    Finding finding = FindingJson.read(json, 0, remedies.apply(json));
    boolean blocks = "yes".equals(fields.get("blocks"));
    return Endpoint.parse(fields.getOrDefault("master", ""))
        .map(master -> Precheck.Item.ifMasterIs(master, finding, blocks))
        .orElseGet(() -> Precheck.Item.ofGroup(finding));
  }
}
