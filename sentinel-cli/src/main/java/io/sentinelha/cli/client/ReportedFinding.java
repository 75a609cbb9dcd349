package io.sentinelha.cli.client;

import io.sentinelha.core.status.FindingCode;
import tools.jackson.databind.JsonNode;

/**
 * A finding in a supervisor's status, with the keys that identify it.
 *
 * @param code as it was sent, because a newer supervisor may know more codes
 * @param json all its keys, from which its text and remedy are read
 */
public record ReportedFinding(String code, String subject, int rank, JsonNode json) {

  public boolean is(FindingCode other) {
    return other.is(code);
  }

  public boolean isNote() {
    return json.path("note").asBoolean(false);
  }
}
