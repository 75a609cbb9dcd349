package io.sentinelha.metrics;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.sentinelha.metrics.HttpEndpoint.Health;
import io.sentinelha.metrics.HttpEndpoint.HttpLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the HTTP server over raw sockets, with valid and misbehaving clients. */
final class HttpEndpointTest {

  private static final int PATIENCE_MILLIS = 30_000;
  private static final String GET = " HTTP/1.1\r\nHost: localhost\r\n";

  private final SupervisorMetrics metrics = new SupervisorMetrics();
  private final AtomicReference<Health> health = new AtomicReference<>(new Health(true, "ok\n"));
  private final List<Socket> open = new ArrayList<>();
  private HttpEndpoint endpoint = start(HttpLimits.DEFAULT);

  @AfterEach
  void close() throws IOException {
    for (Socket socket : open) {
      socket.close();
    }
    endpoint.close();
    metrics.close();
  }

  private HttpEndpoint start(HttpLimits bounds) {
    try {
      HttpRouter pages =
          new HttpRouter(metrics, health::get, new FixedSupervisor().api(Optional.empty()));
      return HttpEndpoint.open(
          new HttpEndpoint.Address("127.0.0.1", 0, Optional.empty()), pages, bounds);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private void restart(HttpLimits bounds) {
    endpoint.close();
    endpoint = start(bounds);
  }

  @Test
  void metricsAreInTheFormThatIsAskedFor() throws Exception {
    metrics.watch(() -> ViewFixtures.of(ViewFixtures.master("orders", false)), () -> 0, "1");
    assertThat(once("GET /metrics" + GET))
        .startsWith("HTTP/1.1 200 OK\r\n")
        .contains("content-type: text/plain; version=0.0.4; charset=utf-8\r\n")
        .contains("\nredis_sentinel_masters 1.0\n");
    assertThat(once("GET /metrics" + GET + "Accept: application/openmetrics-text\r\n"))
        .contains("content-type: application/openmetrics-text; version=1.0.0; charset=utf-8\r\n")
        .endsWith("# EOF\n");
  }

  @Test
  void healthIsTheStatusAndALine() throws Exception {
    assertThat(once("GET /healthz" + GET))
        .startsWith("HTTP/1.1 200 OK\r\n")
        .endsWith("\r\n\r\nok\n");
    health.set(new Health(false, "the event loop is not responding\n"));
    assertThat(once("GET /healthz" + GET))
        .startsWith("HTTP/1.1 503 ")
        .endsWith("\r\n\r\nthe event loop is not responding\n");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:9121, 200",
    "LOCALHOST, 200",
    "127.0.0.1:9121, 200",
    "[::1]:9121, 200",
    "[::1], 200",
    "pages.example:9121, 403",
    "localhost.pages.example, 403",
    "127.0.0.1.pages.example, 403"
  })
  void aLoopbackEndpointRefusesForeignHostNames(String host, int status) throws Exception {
    assertThat(once("GET /status HTTP/1.1\r\nHost: " + host + "\r\n"))
        .startsWith("HTTP/1.1 " + status);
  }

  @Test
  void anEndpointForTheNetworkTakesAnyHostName() {
    HttpEndpoint.Address all = new HttpEndpoint.Address("0.0.0.0", 0, Optional.empty());

    assertThat(HostFilter.of(all, new InetSocketAddress(0)).allows("db.example")).isTrue();
  }

  @Test
  void headIsGetWithoutContent() throws Exception {
    String get = once("GET /healthz" + GET);
    String head = once("HEAD /healthz" + GET);
    assertThat(head).isEqualTo(get.substring(0, get.length() - "ok\n".length()));
    assertThat(head).contains("content-length: 3\r\n").endsWith("\r\n\r\n");
  }

  @Test
  void anUnknownPathReturns404() throws Exception {
    for (String path : List.of("/metrics/", "/metrics/x", "/healthz2", "/../metrics", "*")) {
      assertThat(once("GET " + path + GET)).as(path).startsWith("HTTP/1.1 404 ");
    }
    assertThat(once("GET /x" + GET)).contains("not found; available: /, /metrics");
    assertThat(once("GET /%zz" + GET)).startsWith("HTTP/1.1 400 ");
  }

  @Test
  void nothingCanBeChanged() throws Exception {
    for (String method : List.of("POST", "PUT", "DELETE", "OPTIONS", "TRACE", "NONSENSE")) {
      assertThat(once(method + " /metrics" + GET + "Content-Length: 0\r\n"))
          .as(method)
          .startsWith("HTTP/1.1 405 ")
          .contains("allow: GET, HEAD\r\n");
    }
  }

  @Test
  void aPageThatFailsIsAnInternalErrorAndTheNextOneIsServed() throws Exception {
    metrics.watch(
        () -> {
          throw new IllegalStateException("secret");
        },
        () -> 0,
        "1");
    assertThat(once("GET /metrics" + GET))
        .startsWith("HTTP/1.1 500 ")
        .endsWith("internal error\n")
        .doesNotContain("secret");
    assertThat(once("GET /healthz" + GET)).startsWith("HTTP/1.1 200 ");
  }

  @Test
  void aConnectionServesOneRequestAfterTheOther() throws Exception {
    Socket client = connect();
    for (int i = 0; i < 100; i++) {
      send(client, "GET /healthz" + GET + "\r\n");
      assertThat(until(client, "ok\n")).startsWith("HTTP/1.1 200 OK\r\n");
    }
    send(client, "GET /healthz HTTP/1.0\r\n\r\n");
    assertThat(rest(client)).endsWith("ok\n");
  }

  @Test
  void aLineOrHeadersThatAreTooLongAreRefused() throws Exception {
    assertThat(once("GET /" + "x".repeat(5_000) + GET)).startsWith("HTTP/1.1 414 ");
    assertThat(once("GET /metrics" + GET + "A: " + "x".repeat(9_000) + "\r\n"))
        .startsWith("HTTP/1.1 431 ");
    assertThat(once("GET /metrics" + GET + "A: x\r\n".repeat(3_000))).startsWith("HTTP/1.1 431 ");
  }

  @Test
  void aMalformedRequestIsRejected() throws Exception {
    assertThat(once("PING")).startsWith("HTTP/1.1 400 ");
    assertThat(once("\u0016\u0003\u0001\u0002\u0000 x y\r\n")).startsWith("HTTP/1.1 ");
    assertThat(once("GET /healthz" + GET)).as("others are served").startsWith("HTTP/1.1 200 ");
  }

  @Test
  void anIncompleteRequestBlocksNoOtherClientAndTimesOut() throws Exception {
    restart(new HttpLimits(4096, 8192, 64, Duration.ofMinutes(5)));
    beginTwentyRequests();
    assertThat(once("GET /healthz" + GET)).startsWith("HTTP/1.1 200 ");

    restart(new HttpLimits(4096, 8192, 64, Duration.ofMillis(500)));
    for (Socket client : beginTwentyRequests()) {
      assertThat(rest(client)).isEmpty();
    }
  }

  private List<Socket> beginTwentyRequests() throws IOException {
    List<Socket> halfOpen = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      Socket client = connect();
      send(client, i % 2 == 0 ? "GET /metrics HTTP/1.1\r\nHost: localhost\r\n" : "G");
      halfOpen.add(client);
    }
    return halfOpen;
  }

  @Test
  void aClientThatDoesNotReadIsDisconnected() throws Exception {
    restart(new HttpLimits(4096, 8192, 1, Duration.ofSeconds(2)));
    health.set(new Health(true, "x".repeat(50_000_000)));
    Socket client = connect();
    send(client, "GET /healthz" + GET + "\r\n");
    assertThat(client.getInputStream().read()).as("the answer has begun").isEqualTo('H');
    health.set(new Health(true, "ok\n"));
    // The limit is one connection, so this succeeds only after the first was closed.
    await().ignoreExceptions().until(() -> once("GET /healthz" + GET).endsWith("ok\n"));
    assertThat(rest(client).length()).isLessThan(50_000_000);
  }

  @Test
  void pipelinedRequestsDoNotPileUpResponses() throws Exception {
    health.set(new Health(true, "x".repeat(20_000_000)));
    Socket client = connect();
    send(client, ("GET /healthz" + GET + "\r\n").repeat(50));
    assertThat(rest(client).length()).isLessThan(40_000_000);
  }

  @Test
  void atTheLimitTheLongestIdleConnectionGivesWay() throws Exception {
    restart(new HttpLimits(4096, 8192, 5, Duration.ofMinutes(5)));
    List<Socket> idle = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      idle.add(connect());
      send(idle.get(i), "GET /healthz" + GET + "\r\n");
      until(idle.get(i), "ok\n");
    }
    assertThat(once("GET /healthz" + GET)).startsWith("HTTP/1.1 200 ");
    assertThat(rest(idle.get(0))).as("closed").isEmpty();
    send(idle.get(1), "GET /healthz" + GET + "\r\n");
    assertThat(until(idle.get(1), "ok\n")).startsWith("HTTP/1.1 200 ");
  }

  @Test
  void aConnectionThatIsReceivingAResponseKeepsItsSlot() throws Exception {
    restart(new HttpLimits(4096, 8192, 1, Duration.ofMinutes(5)));
    Socket stream = connect();
    send(stream, "GET /events" + GET + "\r\n");
    assertThat(until(stream, ":\n\n")).startsWith("HTTP/1.1 200 ");
    assertThat(rest(connect())).as("one too many").isEmpty();
    stream.close();
    await().ignoreExceptions().until(() -> once("GET /healthz" + GET).startsWith("HTTP/1.1 200 "));
  }

  @Test
  void aChunkedRequestIsRefusedOnlyIfItHasContent() throws Exception {
    String head = "GET /healthz" + GET + "Connection: close\r\nTransfer-Encoding: chunked\r\n\r\n";
    Socket empty = connect();
    send(empty, head + "0\r\n\r\n");
    assertThat(rest(empty)).startsWith("HTTP/1.1 200 ");
    Socket filled = connect();
    send(filled, head + "3\r\na=b\r\n0\r\n\r\n");
    assertThat(rest(filled)).startsWith("HTTP/1.1 400 ");
  }

  @Test
  void anAddressThatIsTakenIsNamed() {
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() ->
            HttpEndpoint.open(
                    new HttpEndpoint.Address("127.0.0.1", endpoint.port(), Optional.empty()),
                    metrics,
                    health::get,
                    new FixedSupervisor().api(Optional.empty()))
                .close())
        .withMessageStartingWith(
            "cannot listen for metrics on 127.0.0.1:" + endpoint.port() + ": ");
  }

  /** Sends one request on a new connection, and returns the whole response. */
  private String once(String request) throws IOException {
    try (Socket client = connect()) {
      send(client, request + "Connection: close\r\n\r\n");
      return rest(client);
    }
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), endpoint.port());
    socket.setSoTimeout(PATIENCE_MILLIS);
    open.add(socket);
    return socket;
  }

  private static void send(Socket client, String bytes) throws IOException {
    try {
      client.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    } catch (SocketException e) {
      // The server closed the connection early; its response can still be read.
      assertThat(client.isConnected()).isTrue();
    }
  }

  private static String rest(Socket client) throws IOException {
    return until(client, "\u0000never");
  }

  private static String until(Socket client, String end) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    byte[] chunk = new byte[64 << 10];
    InputStream in = client.getInputStream();
    try {
      for (int n = in.read(chunk); n >= 0; n = in.read(chunk)) {
        all.write(chunk, 0, n);
        if (n < chunk.length && all.size() < 1 << 20 && all.toString(ISO_8859_1).endsWith(end)) {
          break;
        }
      }
    } catch (SocketException e) {
      return all.toString(ISO_8859_1); // A reset also ends the response.
    }
    return all.toString(ISO_8859_1);
  }
}
