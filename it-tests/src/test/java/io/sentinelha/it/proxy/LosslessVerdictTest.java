package io.sentinelha.it.proxy;

import static io.sentinelha.group.LocalGroup.NAME;
import static io.sentinelha.it.proxy.RunningProxy.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.group.Node;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * What a proxy and the servers of a lossless group do wrong must reach the status, and end there.
 */
@SharesCores
final class LosslessVerdictTest {

  private static final String[] LOGIN = {"--masteruser", "proxy", "--masterauth", "secret"};

  @TempDir private Path directory;
  private ProcessGroup group;

  @BeforeEach
  void startGroup() throws IOException {
    var setup =
        new ProcessGroup.Setup(
            ProcessGroup.alike(List.of(Product.launcher(), "{conf}")),
            ProcessGroup.REDIS_SERVERS,
            60_000,
            60_000,
            List.of("sentinel write-safety " + NAME + " lossless"));
    group = ProcessGroup.start(setup, directory);
  }

  @AfterEach
  void stopGroup() {
    group.close();
  }

  /** One story, because a group takes longer to start than all steps together. */
  @Test
  void eachMissingPartIsAFindingUntilItIsRepaired() throws Exception {
    assertThat(awaitFinding("lossless-no-wait")).contains("no proxy");
    try (RunningProxy proxy = RunningProxy.start(group, options(0));
        RespClient client = proxy.connect();
        RespClient direct = group.connect(group.master())) {
      assertThat(awaitFinding("proxy-refused")).contains("WRONGPASS");
      setUser("on >secret " + StandardUser.PROXY.rulesOnDataNodes(false));
      awaitEnd("proxy-refused");

      turnWaitingOn(proxy, client);
      loseTheRightToConfirm(client);
      waitForTooManyReplicas(proxy, client);

      call(direct, "SET", "direct", "1");
      assertThat(awaitFinding("lossless-bypassed")).contains("127.0.0.1");
      call(direct, "WAIT", "1", "0");
      awaitEnd("lossless-bypassed");
    }
  }

  private void turnWaitingOn(RunningProxy proxy, RespClient client) throws Exception {
    assertThat(write(client)).isEqualTo("1");
    assertThat(awaitFinding("lossless-no-wait")).contains("has wait-replicas 0");
    try (RespClient subscriber = proxy.connect()) {
      call(subscriber, "SUBSCRIBE", "news");
      reload(proxy, -1);
      awaitEnd("lossless-no-wait");
      assertThatIOException().isThrownBy(() -> call(subscriber, "PING"));
    }
    assertThat(write(client)).isEqualTo("2");
    Cli.Outcome status = Cli.run(directory, "status", "-p", "" + group.supervisors().get(0).port);
    assertThat(String.join("\n", status.out())).contains("lossless: ");
    assertThat(status().at("/health/lossless").asString()).isEqualTo("unverified");
  }

  private void loseTheRightToConfirm(RespClient client) throws IOException {
    setUser("resetchannels");
    assertThat(write(client)).startsWith("UNCONFIRMED");
    assertThat(awaitFinding("proxy-refused")).contains("NOPERM for PUBLISH");
    assertThat(status().at("/health/writable").asBoolean()).isFalse();

    String remedy = finding("proxy-refused").path("command").asString();
    assertThat(remedy).isNotEmpty();
    CheckedCommand.run(
        directory, "sh", "-c", "sentinel() { \"$0\" \"$@\"; }; " + remedy, Product.launcher());
    awaitEnd("proxy-refused");
  }

  private void waitForTooManyReplicas(RunningProxy proxy, RespClient client) throws Exception {
    reload(proxy, 3);
    assertThat(write(client)).startsWith("UNCONFIRMED");
    assertThat(awaitFinding("proxy-unconfirmed")).contains("too few replicas");
    reload(proxy, 1);
    awaitEnd("proxy-unconfirmed");
  }

  private void reload(RunningProxy proxy, int replicas) throws Exception {
    List<String> arguments = RunningProxy.arguments(group, proxy.port());
    arguments.addAll(List.of(options(replicas)));
    proxy.server().reload(ProxyConfig.of(arguments));
  }

  private static String[] options(int replicas) {
    Stream<String> waiting =
        Stream.of(
            "--wait-replicas", "" + replicas, "--wait-timeout", replicas > 2 ? "100" : "60000");
    return Stream.concat(Stream.of(LOGIN), waiting).toArray(String[]::new);
  }

  private static String write(RespClient client) throws IOException {
    return RespClient.text(call(client, "INCR", "counter"));
  }

  private void setUser(String rules) throws IOException {
    for (Node server : group.servers()) {
      try (RespClient client = group.connect(server)) {
        assertThat(RespClient.text(call(client, ("ACL SETUSER proxy " + rules).split(" "))))
            .isEqualTo("OK");
      }
    }
  }

  private JsonNode status() throws IOException {
    try (RespClient client = group.connect(group.supervisors().get(0))) {
      return new ObjectMapper()
          .readTree(RespClient.text(call(client, "SENTINEL", "STATUS")))
          .at("/masters/0");
    }
  }

  private JsonNode finding(String code) throws IOException {
    for (JsonNode finding : status().path("findings")) {
      if (finding.path("code").asString().equals(code)) {
        return finding;
      }
    }
    return MissingNode.getInstance();
  }

  private String awaitFinding(String code) {
    return poll(code).until(() -> finding(code), JsonNode::isObject).path("text").asString();
  }

  private void awaitEnd(String code) {
    poll("the end of " + code).until(() -> finding(code), JsonNode::isMissingNode);
  }

  private static ConditionFactory poll(String what) {
    return Awaitility.await(what).atMost(Duration.ofMillis(RunningProxy.TIMEOUT_MILLIS));
  }
}
