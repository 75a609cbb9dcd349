package io.sentinelha.it.checker;

import java.io.IOException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses the JSON that a command printed or a supervisor sent. */
public final class JsonOutput {

  /** A command's standard error may follow the document. */
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  private JsonOutput() {}

  /**
   * @throws IOException if it is not JSON, so that a polling loop retries as after a failed request
   */
  public static JsonNode parse(String output) throws IOException {
    try {
      return JSON.readTree(output);
    } catch (JacksonException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
