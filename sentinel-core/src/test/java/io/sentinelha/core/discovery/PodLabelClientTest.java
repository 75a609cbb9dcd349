package io.sentinelha.core.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.sentinelha.core.cluster.PodLabels;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
  private static Certificate certificate;
  private final List<String> patches = new CopyOnWriteArrayList<>();
  private volatile int patchStatus = 200;
  private HttpsServer server;

  @BeforeAll
  static void makeAccount() throws Exception {
    certificate = Certificate.make(account, "api");
    Files.copy(certificate.certificate(), account.resolve("ca.crt"));
    Files.writeString(account.resolve("token"), "secret");
    Files.writeString(account.resolve("namespace"), "prod");
  }

  @BeforeEach
  void start() throws Exception {
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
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
    exchange.sendResponseHeaders(isPatch ? patchStatus : 200, 0);
    exchange.getResponseBody().write(PODS.getBytes(UTF_8));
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
    return new PodLabelClient(
            new PodLabels("app=redis", "127.0.0.1:" + server.getAddress().getPort(), account))
        .label(List.of(masters));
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
    assertThatThrownBy(
            () ->
                label(
                    new PodLabelClient.Master("a:b", "r-10", 6),
                    new PodLabelClient.Master("m", "r-1", 6)))
        .hasMessageNotContaining("service account");
    assertThat(patches).hasSize(2);
  }
}
