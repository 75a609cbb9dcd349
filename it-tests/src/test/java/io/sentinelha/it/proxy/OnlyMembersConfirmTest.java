package io.sentinelha.it.proxy;

import static io.sentinelha.group.LocalGroup.NAME;
import static io.sentinelha.it.proxy.RunningProxy.TIMEOUT_MILLIS;
import static io.sentinelha.it.proxy.RunningProxy.call;
import static io.sentinelha.it.proxy.RunningProxy.until;
import static io.sentinelha.resp.client.RespClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.group.Node;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.quorum.stock.BarrierName;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A lossless group whose master also has a foreign replica, which acknowledges everything. */
@SharesCores
@SuppressWarnings("NullAway.Init") // Each test starts its own group.
final class OnlyMembersConfirmTest {
  private static final int IMPATIENT_MILLIS = 200;

  @TempDir private Path directory;
  @RegisterExtension final Resources resources = new Resources();

  private ProcessGroup group;
  private RunningProxy proxy;
  private RespClient client;
  private RespClient master;
  private List<ServerProcess> replicas;
  private long counter;

  /** One story, because a group takes longer to start than all steps together. */
  @Test
  void onlyMembersConfirmWhateverHappensToTheBarrierAndTheSupervisors() throws Exception {
    start(ProcessGroup.alike(Product.SUPERVISOR));

    theForeignReplicaConfirmsNothing();
    aClosedBarrierFailsNoWrite();
    aNewConnectionWithoutSupervisorsNeedsAllServers();
    aProxyThatMayNotReadInfoConfirmsNothing();
  }

  @Test
  void redisSentinelsCompleteAMajorityButGiveNoRuleByThemselves() throws Exception {
    start(List.of(Product.SUPERVISOR, Product.REDIS_SENTINEL, Product.REDIS_SENTINEL));
    theForeignReplicaConfirmsNothing();

    group.supervisors().get(0).kill();
    pauseReplicas();

    assertConfirmed();
  }

  private void start(List<List<String>> supervisors) throws Exception {
    var setup =
        new ProcessGroup.Setup(supervisors, ProcessGroup.REDIS_SERVERS, 60_000, 60_000, List.of());
    group = resources.add(ProcessGroup.start(setup, directory));
    for (int i = 0; i < supervisors.size(); i++) {
      if (supervisors.get(i).equals(Product.SUPERVISOR)) {
        String set = "SENTINEL SET " + NAME + " write-safety lossless min-replicas-max-lag 600";
        assertThat(ask(group.supervisors().get(i), set)).isEqualTo("OK");
      }
    }
    replicas = group.servers().subList(1, 3);
    master = resources.add(group.connect(group.primary()));
    ask(
        group.primary(),
        "ACL SETUSER proxy on >secret " + StandardUser.PROXY.rulesOnDataNodes(false));
    attachForeignReplica();
    proxy = resources.add(RunningProxy.start(group, options(TIMEOUT_MILLIS)));
    client = resources.add(proxy.connect());
    until(() -> proxy.status().supervisors() == 3);
    assertConfirmed();
  }

  private void attachForeignReplica() throws IOException {
    Map<String, String> info = RespClient.info(call(master, "INFO", "replication"));
    long offset = Long.parseLong(info.getOrDefault("master_repl_offset", ""));
    resources.add(
        new CopyTool(group.primary().port, info.getOrDefault("master_replid", ""), offset));
  }

  private void theForeignReplicaConfirmsNothing() throws Exception {
    pauseReplicas();
    long before = waits();
    assertUnconfirmed();
    assertThat(waits() - before).as("rounds").isLessThan(100);

    before = waits();
    client.send("INCR", "counter");
    awaitWaits(before + 10);
    replicas.get(0).resume();
    assertReplies(1);
    replicas.get(1).resume();
  }

  private void aClosedBarrierFailsNoWrite() throws Exception {
    pauseReplicas();
    long before = waits();
    client.send("INCR", "counter");
    awaitWaits(before + 10);
    closeBarrier();
    resumeReplicas();
    assertReplies(1);

    for (int round = 0; round < 20; round++) {
      for (int i = 0; i < 50; i++) {
        client.send("INCR", "counter");
      }
      closeBarrier();
      assertReplies(50);
    }
  }

  private void aNewConnectionWithoutSupervisorsNeedsAllServers() throws Exception {
    replicas.get(0).pause();
    assertConfirmed();
    for (Node supervisor : group.supervisors()) {
      supervisor.kill();
    }
    assertConfirmed();

    closeBarrier();
    assertUnconfirmed();
    replicas.get(0).resume();
    assertConfirmed();

    replicas.get(0).pause();
    client.send("INCR", "counter");
    group.supervisors().get(0).restart();
    group.supervisors().get(1).restart();
    assertReplies(1);
    replicas.get(0).resume();
  }

  private void aProxyThatMayNotReadInfoConfirmsNothing() throws Exception {
    call(master, "ACL", "SETUSER", "proxy", "-info");
    assertUnconfirmed();
    call(master, "ACL", "SETUSER", "proxy", "+info");
    assertConfirmed();
  }

  private void assertConfirmed() throws IOException {
    client.send("INCR", "counter");
    assertReplies(1);
  }

  private void assertReplies(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      assertThat(text(client.receive(TIMEOUT_MILLIS))).isEqualTo(Long.toString(++counter));
    }
  }

  private void assertUnconfirmed() throws Exception {
    setWaitTimeout(IMPATIENT_MILLIS);
    assertThat(text(call(client, "INCR", "counter"))).startsWith("UNCONFIRMED");
    counter++;
    setWaitTimeout(TIMEOUT_MILLIS);
  }

  private void setWaitTimeout(int millis) throws Exception {
    List<String> arguments = RunningProxy.arguments(group, proxy.port());
    arguments.addAll(List.of(options(millis)));
    proxy.server().reload(ProxyConfig.of(arguments));
  }

  private static String[] options(int waitMillis) {
    return ("--io-threads 1 --masteruser proxy --masterauth secret --wait-replicas 1 --wait-timeout "
            + waitMillis)
        .split(" ");
  }

  /** As a leader does. Returns when the proxy has a new one. */
  private void closeBarrier() throws IOException {
    String id = barriers().get(0);
    assertThat(text(call(master, "CLIENT", "KILL", "ID", id))).isEqualTo("1");
    until(() -> !barriers().isEmpty());
  }

  private List<String> barriers() throws IOException {
    return text(call(master, "CLIENT", "LIST"))
        .lines()
        .filter(line -> line.contains(" name=" + BarrierName.VALUE + " "))
        .map(line -> line.substring("id=".length(), line.indexOf(' ')))
        .toList();
  }

  private long waits() throws IOException {
    String calls =
        RespClient.info(call(master, "INFO", "commandstats")).getOrDefault("cmdstat_wait", "");
    return Long.parseLong(calls.replaceAll("calls=|,.*", ""));
  }

  private void awaitWaits(long count) {
    until(() -> waits() >= count);
  }

  private void pauseReplicas() throws Exception {
    for (ServerProcess replica : replicas) {
      replica.pause();
    }
  }

  private void resumeReplicas() throws Exception {
    for (ServerProcess replica : replicas) {
      replica.resume();
    }
  }

  private String ask(Node node, String command) throws IOException {
    try (RespClient connection = group.connect(node)) {
      return text(call(connection, command.split(" ")));
    }
  }
}
