package io.sentinelha.cli.client;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A supervisor's reply to SENTINEL STATUS, as {@link JsonReplies} binds it.
 *
 * @param connection the options with which the supervisor believes that it is reached
 * @param findings those about the supervisor itself
 */
public record SupervisorStatus(
    String version,
    String connection,
    String zone,
    long timeMillis,
    List<ReportedFinding> findings,
    List<GroupStatus> masters,
    JsonNode json) {

  /** With --json, it is printed as it was received. */
  @JsonValue
  @Override
  public JsonNode json() {
    return json;
  }

  /** The group, if the request named one. */
  public GroupStatus onlyGroup() {
    if (masters.isEmpty()) {
      throw CommandFailedException.noSuchMaster();
    }
    return masters.get(0);
  }
}
