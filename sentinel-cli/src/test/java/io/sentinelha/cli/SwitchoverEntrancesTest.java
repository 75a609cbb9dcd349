package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.metrics.HttpApi;
import io.sentinelha.metrics.HttpAuthorizer;
import io.sentinelha.metrics.HttpEndpoint;
import io.sentinelha.metrics.SupervisorMetrics;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives the same unsafe target to every entrance of a switchover. It is the only replica that may
 * be promoted, and it lacks a user of the master, whose clients it would lock out.
 */
final class SwitchoverEntrancesTest {

  private static final String TOKEN = "t".repeat(32);

  private final int httpPort = FreePorts.next();
  private SupervisedGroup group;
  private HttpEndpoint http;
  private Daemon supervisor;
  private Daemon master;
  private Daemon unsafe;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    // A failover must not move the master in place of its handover.
    List<String> lines = List.of("sentinel connection-refused-down-after-milliseconds m 0");
    group = SupervisedGroup.start(directory, Optional.empty(), List.of(), 1, lines, List.of());
    http = serve(group.supervisor(0).asSupervisor(), directory.resolve("token"));
    supervisor = group.supervisors.get(0);
    master = group.servers.get(0);
    unsafe = group.servers.get(1);
    group.servers.get(2).run("CONFIG SET replica-priority 0");
    master.run("ACL SETUSER app on >secret ~* +@all");
    set("node-zones " + unsafe.address() + "=b");
    until(() -> group.cli("what-if").out().contains("priority 0"));
  }

  private HttpEndpoint serve(Supervisor running, Path tokenFile) throws IOException {
    Files.writeString(tokenFile, TOKEN);
    HttpAuthorizer access =
        HttpAuthorizer.of(Optional.of(tokenFile), Optional.empty(), running::isOpenToAll);
    return HttpEndpoint.open(
        new HttpEndpoint.Address("127.0.0.1", httpPort, Optional.empty()),
        new SupervisorMetrics(),
        () -> new HttpEndpoint.Health(true, "ok\n"),
        new HttpApi(running.overview(), running.controls(), access));
  }

  @AfterEach
  void stop() {
    http.close();
    group.close();
  }

  @Test
  void entrancesForOperatorsRefuseAnUnsafeTargetAndTheOthersWaiveTheChecks() throws Exception {
    String to = unsafe.address();

    refuses("the command", () -> command());
    refuses("--to", () -> command("--to", to));
    refuses("--zone", () -> command("--zone", "b"));
    refuses("--upgrade", () -> command("--upgrade"));
    refuses("the page", () -> post("switchover?check=1"));
    refuses("the page with a target", () -> post("switchover?check=1&to=" + to));
    assertThat(pageScript()).contains("name === \"switchover\" ? { check: 1 }");

    waives("--force", () -> command("--force"));
    waives("SENTINEL SWITCHOVER", () -> supervisor.run("SENTINEL SWITCHOVER m"));
    waives("the HTTP API", () -> post("switchover?to=" + to));
    waives("prestop", this::prestop);
    waives("failback", this::failBack);
    waives("the stop hook", () -> supervisor.run("SENTINEL PREPARE-STOP m " + master.address()));
    movesTheMaster("a bundled master's handover", this::shutDownMaster);
  }

  @Test
  void thePageSwitchesOverOnceTheRemedyIsApplied() throws Exception {
    assertThat(group.cli("copy-config", "--yes").status()).isZero();

    assertThat(post("switchover?check=1")).isEqualTo("ok\n");
    assertThat(group.master()).isEqualTo(unsafe);
  }

  @Test
  void theCommandDoesNotNameTheReplicaThatACrashWouldPromote() {
    until(() -> group.cli("what-if").status() == 0);

    assertThat(group.cli("switchover", "--force", "--yes").out())
        .contains("takes over")
        .doesNotContain("would be failed over to");
  }

  private void refuses(String entrance, Callable<String> request) throws Exception {
    assertThat(request.call())
        .as(entrance)
        .containsSubsequence(
            master.address() + " stays the master", "'app'", "to do: ", "copy-config m", "--force");
    assertThat(group.master()).as(entrance).isEqualTo(master);
  }

  private void waives(String entrance, Callable<String> request) throws Exception {
    movesTheMaster(entrance, request);
    awaitSettled();
    assertThat(supervisor.run("SENTINEL SWITCHOVER m TO 127.0.0.1 " + master.port)).isEqualTo("OK");
    awaitSettled();
  }

  private void movesTheMaster(String entrance, Callable<String> request) throws Exception {
    String reply = request.call();
    assertThat(group.master().address()).as("%s: %s", entrance, reply).isEqualTo(unsafe.address());
  }

  private void awaitSettled() {
    group.awaitReplication();
    group.awaitDiscovery();
    until(() -> supervisor.run("SENTINEL CAN-STOP m").startsWith("verdict yes"));
  }

  private String command(String... options) {
    String[] all = Stream.concat(Stream.of("--yes"), Stream.of(options)).toArray(String[]::new);
    return group.cli("switchover", all).err();
  }

  private String prestop() {
    return CliResult.of("prestop", "--node", master.address(), "-p", "" + supervisor.port).err();
  }

  private String failBack() throws IOException {
    set("failback-after 1000 failback-node " + unsafe.address());
    until(() -> group.master().equals(unsafe));
    set("failback-node " + master.address() + " failback-after 3600000");
    return "";
  }

  private String shutDownMaster() throws IOException {
    // Each change of role ends the subscription through which the master asks for its handover.
    until(() -> master.run("PUBSUB NUMSUB __sentinel__:hello").endsWith(" 1"));
    try (RespClient client = master.connect()) {
      client.send("SHUTDOWN", "NOSAVE");
      until(() -> group.master().equals(unsafe));
    }
    return "";
  }

  private void set(String options) throws IOException {
    assertThat(supervisor.run("SENTINEL SET m " + options)).isEqualTo("OK");
  }

  private String post(String route) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/masters/m/" + route))
            .header("Authorization", "Bearer " + TOKEN)
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  private String pageScript() throws IOException {
    try (InputStream script =
        getClass().getResource("/io/sentinelha/metrics/page/commands.js").openStream()) {
      return new String(script.readAllBytes(), UTF_8);
    }
  }
}
