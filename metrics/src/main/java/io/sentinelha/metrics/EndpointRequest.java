package io.sentinelha.metrics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A parsed HTTP request. Missing headers are empty strings.
 *
 * @param path the decoded segments; one empty segment for the root
 * @param query the value of each parameter
 * @param client the address from which it came
 */
record EndpointRequest(
    String method,
    List<String> path,
    Map<String, String> query,
    String accept,
    String authorization,
    String client) {

  boolean isRead() {
    return method.equals("GET") || method.equals("HEAD");
  }

  /** Refuses every other parameter: ignoring a misspelt one would run a different request. */
  void allowOnly(List<String> names) {
    for (String name : query.keySet()) {
      if (!names.contains(name)) {
        throw new Malformed(describe(name) + " is unknown; this route takes " + listed(names));
      }
    }
  }

  private static String listed(List<String> names) {
    if (names.size() < 2) {
      return names.isEmpty() ? "none" : names.get(0);
    }
    int last = names.size() - 1;
    return String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }

  /** Repeats only plain names, because anything else may be a misplaced token. */
  static String describe(String name) {
    return name.matches("[A-Za-z_-]{1,15}") ? "the parameter '" + name + "'" : "a parameter";
  }

  Optional<String> text(String name) {
    return Optional.ofNullable(query.get(name));
  }

  OptionalLong number(String name, long min, long max) {
    String text = query.get(name);
    if (text == null) {
      return OptionalLong.empty();
    }
    if (!text.matches("\\d{1,18}") || Long.parseLong(text) < min || Long.parseLong(text) > max) {
      throw new Malformed(name + " must be a number from " + min + " to " + max);
    }
    return OptionalLong.of(Long.parseLong(text));
  }

  /** Never shows the token. */
  @Override
  public String toString() {
    return method + " " + path;
  }

  /** An invalid parameter; the message is sent to the client. */
  static final class Malformed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Malformed(String message) {
      super(message, null, false, false);
    }
  }
}
