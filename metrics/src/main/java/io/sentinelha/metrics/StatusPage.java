package io.sentinelha.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the static files of the status page. Its script fetches the data from the API. */
final class StatusPage {

  private static final Pattern FILE_NAME = Pattern.compile("[a-z]+\\.(html|css|js)");
  private static final Map<String, String> TYPES =
      Map.of("html", "text/html", "css", "text/css", "js", "text/javascript");

  /** Trusted types make the browser refuse any string that a script would insert as markup. */
  private static final Map<String, String> HEADERS =
      Map.of(
          "content-security-policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
              + " img-src data:; form-action 'none'; frame-ancestors 'none'; base-uri 'none';"
              + " require-trusted-types-for 'script'");

  private StatusPage() {}

  static Optional<EndpointResponse> file(String name) {
    Matcher file = FILE_NAME.matcher(name.isEmpty() ? "index.html" : name);
    if (!file.matches()) {
      return Optional.empty();
    }
    String type = TYPES.get(file.group(1)) + "; charset=utf-8";
    return read(file.group()).map(text -> new EndpointResponse(200, type, text, HEADERS));
  }

  private static Optional<String> read(String file) {
    try (InputStream in = StatusPage.class.getResourceAsStream("page/" + file)) {
      return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
