package io.sentinelha.core.discovery;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** An error response of etcd, with etcd's own text and what to do about it. */
final class EtcdException extends IOException {

  private static final long serialVersionUID = 1L;

  private static final String NO_USER = "user name is empty";
  private static final Map<String, String> REMEDIES =
      Map.of(
          NO_USER,
          "set cluster.etcd.username and cluster.etcd.password",
          "authentication failed",
          "correct cluster.etcd.username or cluster.etcd.password",
          "permission denied",
          "grant the user's role readwrite on the prefix in cluster.etcd.prefix",
          "CommonName of client",
          "with authentication enabled, etcd's gateway needs a client certificate without a common name",
          "page not found",
          "etcd 3.4 or later is needed, with --enable-grpc-gateway");

  private final boolean needsLogin;

  EtcdException(JsonHttpClient.Answer answer) {
    this(answer.status(), text(answer.json()));
  }

  private EtcdException(int status, String text) {
    super("status " + status + (text.isEmpty() ? "" : ": " + text) + remedy(status, text));
    this.needsLogin =
        Stream.of(NO_USER, "invalid auth token", "revision of auth store is old")
            .anyMatch(text::contains);
  }

  /** Whether the token is missing, expired, or older than a change of users or roles. */
  boolean needsLogin() {
    return needsLogin;
  }

  /** The form depends on etcd's version and on the call; some errors are plain text. */
  private static String text(JsonNode body) {
    return Stream.of(body.path("message"), body.at("/error/message"), body.path("error"), body)
        .filter(JsonNode::isString)
        .map(JsonNode::stringValue)
        .findFirst()
        .orElse("");
  }

  private static String remedy(int status, String text) {
    String known = status == 404 && text.isEmpty() ? "page not found" : text;
    return REMEDIES.entrySet().stream()
        .filter(entry -> known.contains(entry.getKey()))
        .map(entry -> " (" + entry.getValue() + ")")
        .findFirst()
        .orElse("");
  }
}
