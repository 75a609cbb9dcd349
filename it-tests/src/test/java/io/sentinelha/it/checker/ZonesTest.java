package io.sentinelha.it.checker;

import static io.sentinelha.it.Waits.until;
import static io.sentinelha.it.checker.NamespaceGroup.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.it.checker.Implementation.SupervisedRedis;
import io.sentinelha.it.checker.NamespaceGroup.GroupSpec;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three zones in network namespaces, each with a supervisor; zone a has two of four servers. */
final class ZonesTest {

  private static final List<String> ZONES = List.of("a", "b", "c", "a");
  private static final List<String> PRIORITIES = List.of("100", "10", "20", "100");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @Test
  void losingAnyZoneLeavesTheWritableMasterThatWasForecast() throws Exception {
    try (NamespaceGroup group = new NamespaceGroup()) {
      start(group);
      List<GroupProcess> servers = group.servers();

      loseZone(group, "b", servers.get(0), "would stay the master");
      loseZone(group, "c", servers.get(0), "would stay the master");

      // Without the policy, the better priorities of the other zones would win.
      group.isolate(List.of(servers.get(0)));
      awaitWritable(group, servers.get(3));
      reconnect(group);

      loseZone(group, "a", servers.get(1), "would be failed over to " + servers.get(1).address());

      sentinel(group, "switchover", NAME, "--zone", "c", "--yes");
      awaitWritable(group, servers.get(2));
    }
  }

  private void start(NamespaceGroup group) throws Exception {
    var spec =
        new GroupSpec(
            new SupervisedRedis(Path.of(Product.launcher()), "guarded"), ConsistencyLevel.LOSSLESS);
    group.start(
        spec,
        directory,
        ZONES.size(),
        index ->
            List.of(
                "sentinel zone " + ZONES.get(index),
                "sentinel zone-policy " + NAME + " prefer",
                "sentinel node-zones " + NAME + " " + nodeZones(group.servers())));
    for (int i = 0; i < ZONES.size(); i++) {
      assertThat(
              call(group.servers().get(i), "CONFIG", "SET", "replica-priority", PRIORITIES.get(i)))
          .isEqualTo("OK");
    }
  }

  private static String nodeZones(List<GroupProcess> servers) {
    return servers.stream()
        .map(s -> s.address() + ":" + s.port() + "=" + ZONES.get(servers.indexOf(s)))
        .collect(Collectors.joining(","));
  }

  private void loseZone(NamespaceGroup group, String zone, GroupProcess master, String forecast)
      throws Exception {
    assertThat(sentinel(group, "what-if", "--lose-zone", zone).get(0)).contains(forecast);
    List<GroupProcess> lost =
        new ArrayList<>(List.of(group.supervisors().get(ZONES.indexOf(zone))));
    List<GroupProcess> servers = group.servers();
    servers.stream().filter(s -> ZONES.get(servers.indexOf(s)).equals(zone)).forEach(lost::add);

    group.isolate(lost);

    // A master that stays proves nothing until the loss has been noticed.
    GroupProcess survivor = NamespaceGroup.without(group.supervisors(), lost).get(0);
    until(
        "the loss of zone " + zone + " is noticed",
        () -> call(survivor, "SENTINEL", "CKQUORUM", NAME).startsWith("OK 2 "));
    awaitWritable(group, master);
    reconnect(group);
  }

  private static void awaitWritable(NamespaceGroup group, GroupProcess master) {
    until(
        master + " is the master and takes writes",
        () ->
            group.master().equals(Optional.of(master))
                && call(master, "SET", "key", "value").equals("OK"));
  }

  private static void reconnect(NamespaceGroup group) throws Exception {
    group.reconnect();
    until("the group is whole again", group::isHealthy);
    for (GroupProcess supervisor : group.supervisors()) {
      until(
          supervisor + " sees all processes",
          () ->
              !call(supervisor, "SENTINEL", "STATUS", NAME)
                  .matches(".*\"state\":\"(down|unlinked)\".*"));
    }
  }

  /** Asks the supervisor of zone a, which must also forecast its own loss. */
  private List<String> sentinel(NamespaceGroup group, String... words) throws Exception {
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.addAll(List.of("-h", group.supervisors().get(0).outsideAddress()));
    Cli.Outcome outcome = Cli.run(directory, arguments.toArray(String[]::new));
    assertThat(outcome.status()).as("%s", outcome).isZero();
    return outcome.out();
  }

  private static String call(GroupProcess process, String... words) throws IOException {
    return RespClient.text(process.call(words));
  }
}
