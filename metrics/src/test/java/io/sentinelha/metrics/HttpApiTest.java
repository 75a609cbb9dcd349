package io.sentinelha.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.engine.Notice;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routes beside the metrics, through a real HTTP client. */
final class HttpApiTest {

  private static final String TOKEN = "0123456789abcdef";
  private static final String MASTER = "/masters/a%2Fb+c/";

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final SupervisorMetrics metrics = new SupervisorMetrics();
  private final FixedSupervisor supervisor = new FixedSupervisor();
  private HttpEndpoint endpoint;

  @BeforeEach
  void open() throws IOException {
    endpoint = with(Optional.of(TOKEN));
  }

  private HttpEndpoint with(Optional<String> token) throws IOException {
    return HttpEndpoint.open(
        new HttpEndpoint.Address("127.0.0.1", 0, Optional.empty()),
        metrics,
        () -> new HttpEndpoint.Health(true, "ok\n"),
        supervisor.api(token));
  }

  @AfterEach
  void close() {
    endpoint.close();
    metrics.close();
  }

  private HttpRequest request(String method, String path, String token) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + endpoint.port() + path))
        .method(method, HttpRequest.BodyPublishers.noBody())
        .header("Authorization", "Bearer " + token)
        .build();
  }

  private String ask(String method, String path, String token) throws Exception {
    HttpResponse<String> answer =
        client.send(request(method, path, token), HttpResponse.BodyHandlers.ofString());
    return answer.statusCode() + " " + answer.body().strip();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          primary?node=127.0.0.1:6379 | 200 master
          primary?node=127.0.0.1:6380 | 503 the master is 127.0.0.1:6379
          replica?node=127.0.0.1:6379 | 503 it is not a replica
          replica?node=127.0.0.1:6381 | 503 it is down
          replica?node=127.0.0.1:6380&lag=100 | 200 replica
          replica?node=127.0.0.1:6380&lag=99  | 503 it lags by 100 bytes
          primary                     | 400 missing parameter
          replica?node=x&lag=1MB      | 400 lag must be a number
          history?count=3             | 200 {"apiVersion":"v1","kind":"FailoverList","items":[{"count":"3"}]}
          history?count=0             | 400 count must be a number from 1
          what-if                     | 200 {"apiVersion":"v1","kind":"ForecastList","items":[{"name":"a/b+c"}]}
          explain                     | 404 no such failover
          failover                    | 405 only POST
          """)
  void answersAboutAMaster(String path, String answer) throws Exception {
    assertThat(ask("GET", MASTER + path, "")).startsWith(answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POST | switchover?too=h:1        | parameter 'too' is unknown; this route takes to, timeout and check
          POST | switchover?to=h:1&to=h:2  | parameter 'to' is given more than once
          POST | failover?to=h:1           | parameter 'to' is unknown; this route takes none
          POST | pause?for=900             | parameter 'for' is unknown; this route takes seconds
          GET  | replica?node=h:1&maxlag=1 | parameter 'maxlag' is unknown; this route takes node and lag
          """)
  void aParameterThatWouldBeIgnoredIsRefused(String method, String path, String reason)
      throws Exception {
    assertThat(ask(method, MASTER + path, TOKEN)).isEqualTo("400 the " + reason);
    assertThat(supervisor.orders).isEmpty();
  }

  @Test
  void routesWithoutParametersRefuseThemAndNeverRepeatAToken() throws Exception {
    assertThat(ask("GET", "/status?master=m", TOKEN)).startsWith("400");
    assertThat(ask("GET", "/events?" + TOKEN, "")).startsWith("400").doesNotContain(TOKEN);
    assertThat(ask("GET", "/?from=bookmark", "")).startsWith("200");
  }

  @Test
  void parametersInTheBodyAreRefused() throws Exception {
    HttpRequest form =
        HttpRequest.newBuilder(request("POST", MASTER + "switchover", TOKEN), (name, value) -> true)
            .POST(HttpRequest.BodyPublishers.ofString("to=127.0.0.1:6380"))
            .build();
    HttpResponse<String> answer = client.send(form, HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(answer.body()).contains("put the parameters in the URL");
    assertThat(supervisor.orders).isEmpty();
  }

  @Test
  void theHistoryOfAllMastersTakesOnlyACount() throws Exception {
    assertThat(ask("GET", "/history?count=3", "")).startsWith("200").contains("FailoverList");
    assertThat(ask("GET", "/history?master=a", "")).startsWith("400");
  }

  @Test
  void ordersNeedTheToken() throws Exception {
    for (String wrong : List.of("", TOKEN + "0", TOKEN.substring(1))) {
      assertThat(ask("POST", MASTER + "pause", wrong)).startsWith("401").doesNotContain(TOKEN);
    }
    assertThat(ask("POST", MASTER + "switchover?to=h:70000", TOKEN)).startsWith("400");
    assertThat(ask("POST", MASTER + "switchover?check=yes", TOKEN)).startsWith("400");
    assertThat(ask("POST", "/masters/other/pause", TOKEN)).startsWith("404");
    assertThat(ask("POST", MASTER + "failover", TOKEN)).isEqualTo("409 NOGOODSLAVE");
    for (String order :
        List.of("pause?seconds=7", "resume", "switchover?to=%5B::1%5D:7&timeout=9")) {
      assertThat(ask("POST", MASTER + order, TOKEN)).isEqualTo("200 ok");
    }
    assertThat(supervisor.orders).containsExactly("pause 7000", "pause 0", "switchover [::1]:7 9");
  }

  @Test
  void withoutATokenFileNobodyGivesOrders() throws Exception {
    endpoint.close();
    endpoint = with(Optional.empty());

    assertThat(ask("POST", MASTER + "pause", "")).startsWith("403").contains("metrics-token-file");
  }

  @Test
  void whatNeedsAPasswordByRespNeedsTheTokenHere() throws Exception {
    supervisor.isOpenToAll = false;

    for (String path :
        List.of(
            "/status",
            "/events",
            "/history",
            MASTER + "status",
            MASTER + "history",
            MASTER + "explain",
            MASTER + "what-if")) {
      assertThat(ask("GET", path, "")).as(path).startsWith("401");
    }
    assertThat(ask("GET", "/status", TOKEN)).isEqualTo("200 {}");
    assertThat(ask("GET", "/readyz", "")).isEqualTo("200 ready");
  }

  @Test
  void theViewTokenReadsButChangesNothing() throws Exception {
    String viewToken = "fedcba9876543210";
    supervisor.isOpenToAll = false;
    supervisor.viewToken = Optional.of(viewToken);
    endpoint.close();
    endpoint = with(Optional.of(TOKEN));

    assertThat(ask("GET", "/status", "")).startsWith("401");
    assertThat(ask("GET", "/status", viewToken)).isEqualTo("200 {}");
    assertThat(ask("GET", "/status", TOKEN)).isEqualTo("200 {}");
    for (String action : List.of("switchover", "failover", "pause", "resume")) {
      assertThat(ask("POST", MASTER + action, viewToken)).startsWith("403").contains("only view");
    }
    assertThat(supervisor.orders).isEmpty();
  }

  @Test
  void theTwoTokensMustDiffer(@TempDir Path directory) throws Exception {
    Optional<Path> file = Optional.of(Files.writeString(directory.resolve("token"), TOKEN));

    assertThatThrownBy(() -> HttpAuthorizer.of(file, file, CompletableFuture::new))
        .hasMessageContaining("give it its own");
  }

  @Test
  void theStreamHasRecentEventsAndThenNewOnes() throws Exception {
    metrics.onNotice(new Notice(Notice.Level.WARNING, "+sdown", "before"));
    Iterator<String> events =
        client
            .send(request("GET", "/events", ""), HttpResponse.BodyHandlers.ofLines())
            .body()
            .filter(line -> line.startsWith("data:"))
            .iterator();
    metrics.onNotice(new Notice(Notice.Level.WARNING, "+odown", "two\n\ndata: lines"));

    assertThat(events.next()).endsWith("\"event\":\"+sdown\",\"details\":\"before\"}");
    assertThat(events.next()).endsWith("\"details\":\"two\\n\\ndata: lines\"}");
  }

  @Test
  void streamsLeaveRoomForPrometheus() throws Exception {
    List<HttpResponse<InputStream>> streams = new ArrayList<>();
    for (int i = 0; i < 70; i++) {
      streams.add(
          client.send(request("GET", "/events", ""), HttpResponse.BodyHandlers.ofInputStream()));
    }

    assertThat(streams).filteredOn(stream -> stream.statusCode() == 200).hasSize(32);
    assertThat(ask("GET", "/metrics", "")).startsWith("200");
  }

  @Test
  void aTokenFileMayBeSavedByAnyEditorButNotBeGuessable(@TempDir Path folder) throws Exception {
    Optional<Path> file =
        Optional.of(Files.writeString(folder.resolve("token"), "\uFEFF" + TOKEN + "\r\n"));
    EndpointRequest order =
        new EndpointRequest("POST", List.of(), Map.of(), "", "bearer " + TOKEN, "");

    assertThat(
            HttpAuthorizer.of(file, CompletableFuture::new)
                .authorizeChange(order, EndpointResponse.EVENTS::completed))
        .isCompletedWithValue(EndpointResponse.EVENTS);
    Files.writeString(file.get(), "hunter2");
    assertThatThrownBy(() -> HttpAuthorizer.of(file, CompletableFuture::new))
        .hasMessageContaining("16 to 1024")
        .hasMessageNotContaining("hunter2");
  }
}
