package io.sentinelha.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/** Serves the static files of the status page. Its script fetches the data from the API. */
final class StatusPage {

  private static final Map<String, String> TYPES =
      Map.of("index.html", "text/html", "status.css", "text/css", "status.js", "text/javascript");
  private static final Map<String, String> HEADERS =
      Map.of(
          "content-security-policy",
          "default-src 'self'; img-src data:; frame-ancestors 'none'; base-uri 'none'");

  private StatusPage() {}

  static Optional<EndpointResponse> file(String name) {
    String file = name.isEmpty() ? "index.html" : name;
    return Optional.ofNullable(TYPES.get(file))
        .map(type -> new EndpointResponse(200, type + "; charset=utf-8", read(file), HEADERS));
  }

  private static String read(String file) {
    try (InputStream in = StatusPage.class.getResourceAsStream(file)) {
      return new String(requireNonNull(in).readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
