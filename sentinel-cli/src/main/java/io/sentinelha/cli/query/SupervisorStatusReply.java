package io.sentinelha.cli.query;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.JsonReplies;
import io.sentinelha.cli.client.RemedyConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorStatus;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.report.RedisSentinelState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * One supervisor's reply to SENTINEL STATUS.
 *
 * @param clockAheadMillis lower bound of its clock's lead over the local one; negative if behind
 */
record SupervisorStatusReply(String address, SupervisorStatus status, long clockAheadMillis) {

  /** An overloaded supervisor takes seconds, and is no less in need of a diagnosis. */
  static final Duration TIMEOUT = Duration.ofSeconds(15);

  SupervisorStatusReply(String address, JsonNode status, long clockAheadMillis) {
    this(address, JsonReplies.bind(status, SupervisorStatus.class), clockAheadMillis);
  }

  static SupervisorStatusReply of(SupervisorClient target, Optional<String> master) {
    return of(target, master, TIMEOUT, true);
  }

  /** With {@code orRedisSentinel}, the status of a Redis Sentinel is computed here. */
  static SupervisorStatusReply of(
      SupervisorClient target, Optional<String> master, Duration timeout, boolean orRedisSentinel) {
    long asked = System.currentTimeMillis();
    SupervisorStatus status;
    try {
      status = target.status(timeout, master);
    } catch (CommandFailedException e) {
      if (!orRedisSentinel || e.status() != CommandFailedException.FAILED) {
        throw e;
      }
      String text =
          RedisSentinelReader.read(target, master, timeout)
              .orElseThrow(() -> e)
              .status(target.endpoint(), System.currentTimeMillis());
      status = JsonReplies.read(text, SupervisorStatus.class, target.address());
    }
    long answered = System.currentTimeMillis();
    long reported = status.timeMillis();
    return new SupervisorStatusReply(
        target.address(), status, reported - Math.max(asked, Math.min(answered, reported)));
  }

  /** Not named as a getter, because this record is printed as JSON. */
  boolean comesFromRedisSentinel() {
    return status.version().startsWith(RedisSentinelState.PRODUCT);
  }

  List<GroupStatus> masters() {
    return status.masters();
  }

  /** The findings about all its masters. */
  List<DiagnosticFinding> findings(RemedyConnection connection) {
    return masters().stream()
        .flatMap(m -> m.findings().stream().map(f -> finding(connection, m.name(), f.json())))
        .toList();
  }

  DiagnosticFinding finding(RemedyConnection connection, String master, JsonNode finding) {
    return DiagnosticFinding.of(master, finding, remedy(connection, finding));
  }

  /** The remedy of one of this supervisor's findings, with its commands completed. */
  Remedy remedy(RemedyConnection connection, JsonNode finding) {
    return connection.remedy(finding, address);
  }
}
