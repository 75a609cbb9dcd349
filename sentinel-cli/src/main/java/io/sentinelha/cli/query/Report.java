package io.sentinelha.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.sentinelha.cli.base.Json;
import io.sentinelha.cli.base.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One supervisor's reply to SENTINEL STATUS.
 *
 * @param clockAheadMillis lower bound of its clock's lead over the local one; negative if behind
 */
record Report(String address, JsonNode status, long clockAheadMillis) {

  private static final Duration PATIENCE = Duration.ofSeconds(3);

  static Report of(Target target, Optional<String> master) {
    long asked = System.currentTimeMillis();
    String text =
        target.ask(PATIENCE, Stream.concat(Stream.of("STATUS"), master.stream()).toList()).text();
    long answered = System.currentTimeMillis();
    JsonNode status = Json.tree(text, target.address());
    long told = status.path("timeMillis").asLong();
    return new Report(target.address(), status, told - Math.max(asked, Math.min(answered, told)));
  }

  List<JsonNode> masters() {
    return status.path("masters").valueStream().toList();
  }
}
