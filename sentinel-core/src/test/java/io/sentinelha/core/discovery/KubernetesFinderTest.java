package io.sentinelha.core.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.cluster.Discovery.AddressType;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Discovery against a fake Kubernetes API server. */
@Slow
final class KubernetesFinderTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final NodeName SELF = NodeName.parse("app@10.0.0.1");

  private static final String PODS =
      """
      {"kind": "EndpointSliceList", "apiVersion": "discovery.k8s.io/v1", "metadata": {},
       "items": [
         {"addressType": "IPv4", "endpoints": [
           {"addresses": ["10.0.0.2"], "hostname": "sup-1", "conditions": {"ready": true}},
           {"addresses": ["10.0.0.1"], "hostname": "sup-0", "conditions": {"ready": true}},
           {"addresses": ["10.0.0.3"], "conditions": {"ready": false}},
           {"addresses": ["10.0.0.4"], "conditions": {"terminating": true, "ready": true}}]},
         {"addressType": "IPv6", "endpoints": [
           {"addresses": ["fd00::2"], "hostname": "sup-1", "conditions": {"ready": true}}]},
         {"addressType": "IPv4", "endpoints": null}]}
      """;

  private static final String ENDPOINTS =
      """
      {"kind": "Endpoints", "apiVersion": "v1", "metadata": {"name": "sup", "namespace": "prod"},
       "subsets": [
         {"addresses": [{"ip": "10.0.0.2", "hostname": "sup-1"},
                        {"ip": "10.0.0.1", "hostname": "sup-0"}],
          "notReadyAddresses": [{"ip": "10.0.0.3", "hostname": "sup-2"}],
          "ports": [{"port": 26379, "protocol": "TCP"}]}]}
      """;

  @TempDir private static Path certificates;
  private static TestAuthority certificate;
  private static TestAuthority other;

  @TempDir private Path account;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private HttpsServer server;
  private volatile int status = 200;
  private volatile String body = PODS;
  private volatile String asked = "";
  private volatile String nextPage = "";
  private volatile boolean forbidsSlices;
  private volatile boolean hangs;

  @BeforeAll
  static void makeCertificates() throws Exception {
    certificate = TestAuthority.loopback(certificates, "api");
    other = TestAuthority.loopback(certificates, "other");
  }

  @BeforeEach
  void start() throws Exception {
    Files.writeString(account.resolve("token"), "first\n");
    Files.copy(certificate.certificateFile(), account.resolve("ca.crt"));
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(certificate.context(certificate)));
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    asked =
        exchange.getRequestMethod()
            + " "
            + exchange.getRequestURI()
            + " "
            + exchange.getRequestHeaders().getFirst("Authorization");
    if (hangs) {
      return;
    }
    byte[] bytes =
        (asked.contains("&continue=a%2Fb") ? nextPage : body).getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(
        forbidsSlices && asked.contains("/endpointslices") ? 403 : status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @AfterEach
  void stop() {
    server.stop(0);
    threads.shutdownNow();
  }

  private Discovery.Kubernetes settings(
      String scheme, AddressType type, String suffix, boolean notReady, boolean insecure) {
    return new Discovery.Kubernetes(
        URI.create(scheme + "://127.0.0.1:" + server.getAddress().getPort() + "/"),
        "sup",
        "prod",
        type,
        "app",
        suffix,
        notReady,
        insecure,
        account);
  }

  private KubernetesFinder finder(
      String scheme, AddressType type, String suffix, boolean notReady, boolean insecure) {
    return new KubernetesFinder(SELF, settings(scheme, type, suffix, notReady, insecure), PATIENCE);
  }

  private KubernetesFinder finder() {
    return finder("https", AddressType.IP, "", false, false);
  }

  @ParameterizedTest
  @CsvSource({
    "IP, '', app@10.0.0.1, app@10.0.0.2",
    "IP, pod.cluster.local, app@10.0.0.1, app@10.0.0.2",
    "DNS, pod.cluster.local, app@10-0-0-1.prod.pod.cluster.local,"
        + " app@10-0-0-2.prod.pod.cluster.local",
    "HOSTNAME, svc.cluster.local, app@sup-0.sup.prod.svc.cluster.local,"
        + " app@sup-1.sup.prod.svc.cluster.local",
  })
  void namesAreMadeAsPodsCallThemselves(
      AddressType type, String suffix, String first, String second) throws IOException {
    assertThat(finder("https", type, suffix, false, false).find())
        .hasToString("[" + first + ", " + second + "]");
    assertThat(asked)
        .isEqualTo(
            "GET /apis/discovery.k8s.io/v1/namespaces/prod/endpointslices"
                + "?labelSelector=kubernetes.io%2Fservice-name%3Dsup&limit=10 Bearer first");
  }

  @Test
  void aDualStackServiceYieldsTheFamilyOfTheOwnAddress() throws IOException {
    NodeName self = new NodeName("app", "fd00::1", 0);
    assertThat(
            new KubernetesFinder(
                    self, settings("https", AddressType.IP, "", false, false), PATIENCE)
                .find())
        .containsExactly(new NodeName("app", "fd00::2", 0));
  }

  @Test
  void allPagesAreReadAndAnEndpointWithoutConditionsIsReady() throws IOException {
    body = PODS.replace("\"metadata\": {}", "\"metadata\": {\"continue\": \"a/b\"}");
    nextPage =
        """
        {"kind": "EndpointSliceList", "items": [{"addressType": "IPv4", "endpoints": [
          {"addresses": ["10.0.0.2"]}, {"addresses": ["10.0.0.5"]}]}]}
        """;
    assertThat(finder().find()).hasToString("[app@10.0.0.1, app@10.0.0.2, app@10.0.0.5]");
  }

  @Test
  void aRoleThatAllowsOnlyEndpointsStillWorks() throws IOException {
    forbidsSlices = true;
    body = ENDPOINTS;
    try (LogLines log = new LogLines()) {
      assertThat(finder().find()).hasToString("[app@10.0.0.1, app@10.0.0.2]");
      assertThat(log.all()).singleElement().asString().contains("list endpointslices");
    }
    assertThat(asked).isEqualTo("GET /api/v1/namespaces/prod/endpoints/sup Bearer first");
    assertThat(finder("https", AddressType.IP, "", true, false).find()).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"DNS, 10-0-0-1", "HOSTNAME, sup-1"})
  void aHostWithoutADotIsNoNameSoTheSuffixIsAskedFor(AddressType type, String host) {
    assertThatThrownBy(finder("https", type, "", false, false)::find)
        .isInstanceOf(IOException.class)
        .hasMessageContaining(host)
        .hasMessageContaining("suffix");
  }

  @Test
  void podsThatAreNotReadyAreFoundOnlyWhenAskedFor() throws IOException {
    body = PODS.replace("\"ready\": true", "\"ready\": false");
    try (LogLines log = new LogLines()) {
      assertThat(finder().find()).isEmpty();
      assertThat(log.all()).singleElement().asString().contains("no pod is ready");
    }
    assertThat(finder("https", AddressType.IP, "", true, false).find())
        .hasToString("[app@10.0.0.1, app@10.0.0.2, app@10.0.0.3]");
  }

  @ParameterizedTest
  @CsvSource({
    "401, token is not accepted",
    "403, may not list endpointslices",
    "404, no such service",
    "500, API server failed",
  })
  void eachRefusalHasItsReason(int code, String reason) {
    status = code;
    body = "{\"kind\": \"Status\", \"message\": \"in its own words\"}";
    assertThatThrownBy(finder()::find)
        .isInstanceOf(IOException.class)
        .hasMessageContaining(reason)
        .hasMessageContaining("(" + code + ": in its own words)");
  }

  @Test
  void eachInvalidResponseHasItsReason() {
    KubernetesFinder finder = finder();
    body = PODS.substring(0, 200);
    assertFails(finder, "truncated JSON");
    body = "{}";
    assertFails(finder, "not an EndpointSliceList object");
    body = "";
    assertFails(finder, "not an EndpointSliceList object");
    body = " ".repeat(BoundedBodySubscriber.MAX_BYTES + 1);
    assertFails(finder, "longer than 1 MiB");
    hangs = true;
    Discovery.Kubernetes settings = settings("https", AddressType.IP, "", false, false);
    assertFails(
        new KubernetesFinder(SELF, settings, Duration.ofMillis(500)), "no answer within 500 ms");
    server.stop(0);
    assertFails(finder, "connection refused");
  }

  private static void assertFails(NodeFinder finder, String reason) {
    assertThatThrownBy(finder::find)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("Kubernetes endpoints of prod/sup")
        .hasMessageContaining(reason);
  }

  @Test
  void podsWithoutHostnameAreLeftOutAndAServiceMayHaveNone() throws IOException {
    KubernetesFinder finder =
        finder("https", AddressType.HOSTNAME, "svc.cluster.local", false, false);
    body = PODS.replace(", \"hostname\": \"sup-0\"", "");
    assertThat(finder.find()).hasToString("[app@sup-1.sup.prod.svc.cluster.local]");
    body = body.replace(", \"hostname\": \"sup-1\"", "");
    assertFails(finder, "has no hostname");
    body = "{\"kind\": \"EndpointSliceList\"}";
    try (LogLines log = new LogLines()) {
      assertThat(finder.find()).isEmpty();
      assertThat(log.all()).singleElement().asString().contains("selects no pods");
    }
  }

  @Test
  void aNewTokenIsUsedAtOnceAndAMissingOneNamed() throws IOException {
    KubernetesFinder finder = finder();
    finder.find();
    Files.writeString(account.resolve("token"), "second");
    finder.find();
    assertThat(asked).endsWith("Bearer second");
    Files.writeString(account.resolve("token"), "two\nlines");
    assertFails(finder, "there is no token in " + account.resolve("token"));
    Files.delete(account.resolve("token"));
    assertFails(finder, "the token " + account.resolve("token") + " cannot be read");
  }

  @Test
  void theServerCertificateIsVerifiedUnlessInsecure() throws IOException {
    KubernetesFinder finder = finder();
    KubernetesFinder trusting = finder("https", AddressType.IP, "", false, true);
    Files.copy(
        other.certificateFile(), account.resolve("ca.crt"), StandardCopyOption.REPLACE_EXISTING);
    assertFails(finder, "no TLS connection");
    assertThat(trusting.find()).hasSize(2);
    Files.delete(account.resolve("ca.crt"));
    assertFails(finder, "ca.crt cannot be read");
    assertThat(trusting.find()).hasSize(2);
    Files.copy(certificate.certificateFile(), account.resolve("ca.crt"));
    assertThat(finder.find()).hasSize(2);
    asked = "";
    assertFails(finder("http", AddressType.IP, "", false, false), "must use https");
    assertThat(asked).isEmpty();
  }
}
