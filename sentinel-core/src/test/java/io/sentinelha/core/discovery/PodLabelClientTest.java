package io.sentinelha.core.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.sentinelha.core.cluster.PodLabels;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pod labelling against a fake API server with two pods; r-1 has had the label since epoch 5. */
final class PodLabelClientTest {

  private static final String PODS =
      """
      {"items": [
        {"metadata": {"name": "r-1", "resourceVersion": "11",
          "labels": {"sentinelha.io/master": "m"}, "annotations": {"sentinelha.io/epoch": "5"}}},
        {"metadata": {"name": "r-10", "resourceVersion": "12"}, "status": {"podIP": "10.0.0.2"}}]}
      """;

  @TempDir private static Path account;
  private static TestAuthority certificate;
  private final List<String> patches = new CopyOnWriteArrayList<>();
  private volatile int patchStatus = 200;
  private volatile UnaryOperator<String> listByQuery = query -> PODS;
  private HttpsServer server;

  @BeforeAll
  static void makeAccount() throws Exception {
    certificate = TestAuthority.loopback(account, "api");
    Files.copy(certificate.certificateFile(), account.resolve("ca.crt"));
    Files.writeString(account.resolve("token"), "secret");
    Files.writeString(account.resolve("namespace"), "prod");
  }

  @BeforeEach
  void start() throws Exception {
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(certificate.context(certificate)));
    server.createContext("/api/v1/namespaces/prod/pods", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    boolean isPatch = exchange.getRequestMethod().equals("PATCH");
    if (isPatch) {
      patches.add(
          exchange.getRequestURI()
              + " "
              + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    }
    if (isPatch && patchStatus == 429) {
      exchange.getResponseHeaders().add("Retry-After", "60");
    }
    String body = isPatch ? "{}" : listByQuery.apply(exchange.getRequestURI().getQuery());
    exchange.sendResponseHeaders(isPatch ? patchStatus : 200, 0);
    exchange.getResponseBody().write(body.getBytes(UTF_8));
    exchange.close();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private boolean label(String host, long epoch) throws IOException {
    return label(new PodLabelClient.Master("m", host, epoch));
  }

  private boolean label(PodLabelClient.Master... masters) throws IOException {
    return client().label(List.of(masters));
  }

  private PodLabelClient client() {
    return new PodLabelClient(
        new PodLabels("app=redis", "127.0.0.1:" + server.getAddress().getPort(), account));
  }

  @Test
  @Slow
  void theLastOfManyLargePodsIsFound() throws IOException {
    listByQuery = PodLabelClientTest::pageOfLargePods;

    assertThat(label("r-119", 6)).isTrue();
    assertThat(patches).singleElement().asString().contains("/r-119 ");
  }

  /** There are 120 pods of 12 kB, so that even 100 of them exceed the response limit. */
  private static String pageOfLargePods(String query) {
    int from = parameter(query, "continue", 0);
    int to = Math.min(120, from + parameter(query, "limit", 120));
    String pod = "{\"metadata\": {\"name\": \"r-%d\"}, \"spec\": \"" + "x".repeat(12_000) + "\"}";
    return "{\"metadata\": {\"continue\": \"%s\"}, \"items\": [%s]}"
        .formatted(
            to < 120 ? Integer.toString(to) : "",
            IntStream.range(from, to).mapToObj(pod::formatted).collect(Collectors.joining(",")));
  }

  private static int parameter(String query, String name, int otherwise) {
    String value = query.replaceFirst(".*&" + name + "=([0-9]+).*", "$1");
    return value.equals(query) ? otherwise : Integer.parseInt(value);
  }

  @Test
  void anEndedPodWithTheMastersAddressIsNotLabelled() throws IOException {
    listByQuery =
        query ->
            """
            {"items": [
              {"metadata": {"name": "old"}, "status": {"podIP": "10.0.0.2", "phase": "Failed"}},
              {"metadata": {"name": "new"}, "status": {"podIP": "10.0.0.2", "phase": "Running"}}]}
            """;

    assertThat(label("10.0.0.2", 6)).isTrue();
    assertThat(patches).singleElement().asString().contains("/new ");
  }

  @Test
  void noRequestIsSentBeforeRetryAfterHasPassed() {
    patchStatus = 429;
    PodLabelClient client = client();
    List<PodLabelClient.Master> masters = List.of(new PodLabelClient.Master("m", "r-10", 6));

    assertThatThrownBy(() -> client.label(masters)).hasMessageContaining("429");
    assertThatThrownBy(() -> client.label(masters)).hasMessageContaining("429");

    assertThat(patches).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.2", "r-10.headless.prod"})
  void theLabelLeavesTheFormerMasterFirst(String host) throws IOException {
    assertThat(label(host, 6)).isTrue();
    assertThat(patches)
        .satisfiesExactly(
            off -> assertThat(off).contains("/r-1 ", "\"11\"", "master\":null"),
            on -> assertThat(on).contains("/r-10 ", "\"12\"", "master\":\"m\"", "epoch\":\"6\""));
  }

  @ParameterizedTest
  @CsvSource({"r-10, 4", "r-1, 5"})
  void anOutdatedOrUnchangedViewChangesNothing(String host, long epoch) throws IOException {
    assertThat(label(host, epoch)).isTrue();
    assertThat(patches).isEmpty();
  }

  @Test
  void aConflictNeverLeavesTwoLabels() throws IOException {
    patchStatus = 409;

    assertThat(label("r-10", 6)).isFalse();
    assertThat(patches).hasSize(1);
  }

  @Test
  void aMissingPermissionIsReported() {
    patchStatus = 403;

    assertThatThrownBy(() -> label("r-10", 6)).hasMessageContaining("list and patch pods");
  }

  @Test
  void aMasterThatIsRefusedDoesNotHoldUpTheNext() {
    patchStatus = 422;
    assertThatThrownBy(() ->
            label(
                new PodLabelClient.Master("a:b", "r-10", 6),
                new PodLabelClient.Master("m", "r-1", 6)))
        .hasMessageNotContaining("service account");
    assertThat(patches).hasSize(2);
  }
}
