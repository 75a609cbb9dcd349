package io.sentinelha.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.sentinelha.cli.base.ConnectionOptions;
import io.sentinelha.cli.base.JsonReplies;
import io.sentinelha.cli.base.RemedyConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One supervisor's reply to SENTINEL STATUS.
 *
 * @param clockAheadMillis lower bound of its clock's lead over the local one; negative if behind
 */
record SupervisorStatusReply(String address, JsonNode status, long clockAheadMillis) {

  /** An overloaded supervisor takes seconds, and is no less in need of a diagnosis. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  static SupervisorStatusReply of(ConnectionOptions target, Optional<String> master) {
    return of(target, master, TIMEOUT);
  }

  static SupervisorStatusReply of(
      ConnectionOptions target, Optional<String> master, Duration timeout) {
    long asked = System.currentTimeMillis();
    String text =
        target
            .request(timeout, Stream.concat(Stream.of("STATUS"), master.stream()).toList())
            .text();
    long answered = System.currentTimeMillis();
    JsonNode status = JsonReplies.tree(text, target.address());
    long reported = status.path("timeMillis").asLong();
    return new SupervisorStatusReply(
        target.address(), status, reported - Math.max(asked, Math.min(answered, reported)));
  }

  List<JsonNode> masters() {
    return status.path("masters").valueStream().toList();
  }

  DiagnosticFinding finding(RemedyConnection connection, String master, JsonNode finding) {
    return DiagnosticFinding.of(master, finding).withCommands(text -> complete(connection, text));
  }

  /** Completes the commands in a remedy of this supervisor. */
  String complete(RemedyConnection connection, String remedy) {
    return connection.complete(remedy, status.path("connection").asText(), address);
  }
}
