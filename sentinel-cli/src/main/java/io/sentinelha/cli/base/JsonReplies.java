package io.sentinelha.cli.base;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** Parses JSON replies from supervisors. */
public final class JsonReplies {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private JsonReplies() {}

  public static JsonNode tree(String text, String sender) {
    try {
      return MAPPER.readTree(text);
    } catch (JsonProcessingException e) {
      throw new CommandFailedException(
          CommandFailedException.FAILED, sender + " replied with invalid JSON");
    }
  }
}
