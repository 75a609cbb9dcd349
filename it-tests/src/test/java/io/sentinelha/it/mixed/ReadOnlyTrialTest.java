package io.sentinelha.it.mixed;

import static io.sentinelha.group.LocalGroup.NAME;
import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.query.DoctorCommand;
import io.sentinelha.cli.query.StatusCommand;
import io.sentinelha.cli.query.WhatIfCommand;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Status, doctor and what-if against a group of redis-sentinels, which must not notice them. */
@NeedsRedis
@SharesCores
final class ReadOnlyTrialTest {

  private static final Pattern MONITORED = Pattern.compile("\\S+ \\[\\d+ (\\S+)] (.*)");
  private static final Pattern SENTINELS_OWN =
      Pattern.compile("addr=(\\S+) .*(name=sentinel-|flags=[MS])");

  @Test
  void theCommandsReportLossesAndChangeNothing(@TempDir Path directory) throws Exception {
    try (ProcessGroup group =
        Product.group(30_000)
            .supervisors(ProcessGroup.alike(Product.REDIS_SENTINEL))
            .start(directory)) {
      int port = group.supervisors().get(0).port;
      ServerProcess preferred = group.servers().get(2);
      until("status is clear", () -> run(port, new StatusCommand()).startsWith("0 OK"));
      List<Object> before = sentinelsState(group);
      List<RespClient> monitors = new ArrayList<>();
      for (ServerProcess server : group.servers()) {
        monitors.add(group.serverAt(server.port));
        monitors.getLast().call("MONITOR");
      }

      assertThat(run(port, new StatusCommand()))
          .startsWith("0 OK")
          .contains("3 of 3 supervisors", "Redis Sentinel ", "up, lag ");
      assertThat(run(port, new DoctorCommand()))
          .startsWith("6 ")
          .contains("no append-only file", "set min-replicas-to-write 1")
          .doesNotContain("sentinel set");
      assertThat(run(port, new WhatIfCommand()))
          .startsWith("0 ")
          .contains("would be failed over to", "losses that Redis Sentinel allows");

      for (RespClient monitor : monitors) {
        try (monitor) {
          assertThat(commandsOfOthers(monitor)).isEmpty();
        }
      }
      assertThat(sentinelsState(group)).isEqualTo(before);

      Query.ok(preferred.port, "CONFIG", "SET", "replica-priority", "1", "masterauth", "wrong");
      Query.call(preferred.port, "CLIENT", "KILL", "TYPE", "master");
      until(
          "the stale replica is reported",
          () ->
              run(port, new WhatIfCommand()).contains("would promote 127.0.0.1:" + preferred.port));
    }
  }

  /** What a server received from anything but the sentinels and its replication links. */
  private static List<String> commandsOfOthers(RespClient monitor) throws IOException {
    Set<String> known = new HashSet<>();
    try (RespClient client = new RespClient(monitor.port, WAIT_MILLIS)) {
      SENTINELS_OWN
          .matcher(RespClient.text(client.call("CLIENT", "LIST")))
          .results()
          .forEach(line -> known.add(line.group(1)));
      client.call("ECHO", "end");
    }
    List<String> commands = new ArrayList<>();
    while (true) {
      Matcher line = MONITORED.matcher(RespClient.text(monitor.receive(WAIT_MILLIS)));
      assertThat(line.matches()).isTrue();
      if (line.group(2).equals("\"ECHO\" \"end\"")) {
        return commands;
      }
      if (!known.contains(line.group(1))) {
        commands.add(line.group(2));
      }
    }
  }

  /** Each sentinel's peers, and its file, which holds its epochs, votes and settings. */
  private static List<Object> sentinelsState(ProcessGroup group) throws IOException {
    List<Object> state = new ArrayList<>();
    for (ServerProcess sentinel : group.supervisors()) {
      List<String> peers =
          Query.entries(sentinel.port, "SENTINEL", "SENTINELS", NAME).stream()
              .map(peer -> peer.get("runid") + peer.get("port"))
              .sorted()
              .toList();
      assertThat(peers).hasSize(2);
      state.add(peers);
      state.add(
          Files.readString(Path.of(Query.info(sentinel.port).getOrDefault("config_file", ""))));
    }
    return state;
  }

  /** Returns the exit status and the output. */
  private static String run(int port, Object command) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    return new CommandLine(command).setOut(writer).setErr(writer).execute("-p", "" + port)
        + " "
        + output;
  }
}
