package io.sentinelha.it.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Headless Chromium, through the WebDriver protocol. It can reach loopback only. */
final class Browser implements AutoCloseable {

  static final String TAB = "\uE004";
  static final String ENTER = "\uE007";
  static final String ESCAPE = "\uE00C";
  static final String DOWN = "\uE015";

  private static final int MAX_TABS = 60;

  private static final Duration MAX_WAIT = Duration.ofMillis(HttpGroup.WAIT_MILLIS);

  private final ObjectMapper json = new ObjectMapper();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ServerProcess driver;
  private String session = "/session";

  Browser(Path directory) throws IOException, InterruptedException {
    int port = Ports.free(1).get(0);
    driver =
        ServerProcess.start(List.of("chromedriver", "--port=" + port), directory, "driver", port);
    await()
        .atMost(MAX_WAIT)
        .ignoreExceptions()
        .until(() -> Scrape.get(port, "/status").statusCode() == 200);
    List<String> options =
        List.of(
            "--headless=new",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
    session +=
        "/"
            + post(
                    "",
                    Map.of(
                        "capabilities",
                        Map.of(
                            "alwaysMatch",
                            Map.of(
                                "goog:chromeOptions",
                                Map.of("args", options),
                                "goog:loggingPrefs",
                                Map.of("browser", "WARNING")))))
                .path("sessionId")
                .asString();
  }

  void open(int port) throws IOException, InterruptedException {
    post("/url", Map.of("url", "http://127.0.0.1:" + port + "/"));
  }

  String evaluate(String expression) throws IOException, InterruptedException {
    JsonNode result =
        post("/execute/sync", Map.of("script", "return " + expression, "args", List.of()));
    return result.isNull() ? "null" : result.asString("");
  }

  void awaitText(String selector, String... parts) {
    await()
        .atMost(MAX_WAIT)
        .untilAsserted(() ->
            assertThat(evaluate("document.querySelector('" + selector + "')?.innerText"))
                .contains(parts));
  }

  void awaitTrue(String expression) {
    await(expression).atMost(MAX_WAIT).until(() -> evaluate(expression).equals("true"));
  }

  String focusedText() throws IOException, InterruptedException {
    return evaluate("document.activeElement.textContent");
  }

  void awaitFocus(String text) {
    await().atMost(MAX_WAIT).untilAsserted(() -> assertThat(focusedText()).isEqualTo(text));
  }

  /** Presses Tab until the control with this text has the focus, then Enter. */
  void activate(String text) throws IOException, InterruptedException {
    for (int tabs = 0; !focusedText().equals(text); tabs++) {
      assertThat(tabs).as("presses of Tab to reach '%s'", text).isLessThan(MAX_TABS);
      type(TAB);
    }
    type(ENTER);
  }

  void type(String keys) throws IOException, InterruptedException {
    List<Map<String, String>> strokes =
        Stream.of(keys.split(""))
            .flatMap(key ->
                Stream.of("keyDown", "keyUp").map(type -> Map.of("type", type, "value", key)))
            .toList();
    post(
        "/actions",
        Map.of("actions", List.of(Map.of("type", "key", "id", "keys", "actions", strokes))));
  }

  void emulate(int width, int height, String scheme) throws IOException, InterruptedException {
    devTools(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    devTools(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  /** Saves the viewport as target/NAME.png. */
  void screenshot(String name) throws IOException, InterruptedException {
    Files.write(
        Path.of("target", name + ".png"),
        devTools("Page.captureScreenshot", Map.of()).path("data").binaryValue());
  }

  List<String> consoleErrors() throws IOException, InterruptedException {
    return post("/se/log", Map.of("type", "browser")).findValuesAsString("message");
  }

  private JsonNode devTools(String command, Map<String, ?> parameters)
      throws IOException, InterruptedException {
    return post("/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
  }

  private JsonNode post(String path, Map<String, ?> body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + driver.port + session + path))
            .timeout(MAX_WAIT)
            .POST(HttpRequest.BodyPublishers.ofString(json.writeValueAsString(body)))
            .build();
    HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return json.readTree(answer.body()).path("value");
  }

  @Override
  public void close() {
    driver.close();
  }
}
