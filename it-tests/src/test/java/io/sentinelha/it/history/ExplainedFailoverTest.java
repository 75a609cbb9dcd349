package io.sentinelha.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * After a failover, {@code explain} and {@code history} report the real leader, votes and replica.
 */
final class ExplainedFailoverTest {

  private static final int DOWN_AFTER_MILLIS = 1_500;
  private static final int WAIT_MILLIS = 120_000;

  @TempDir private Path directory;

  @Test
  void leaderVotesAndReplicaAreReportedAndSurviveARestart() throws Exception {
    try (ProcessGroup group = Product.group(DOWN_AFTER_MILLIS).start(directory.resolve("group"))) {
      int killed = group.primary().port;
      group.primary().kill();
      int promoted = group.awaitSwitch(WAIT_MILLIS);
      ServerProcess leader = awaitLeader(group);
      String text = String.join("\n", lines(leader, "explain", "--details"));

      assertThat(text)
          .startsWith(
              ProcessGroup.NAME
                  + " was failed over from 127.0.0.1:"
                  + killed
                  + " to 127.0.0.1:"
                  + promoted)
          .contains("  leader  127.0.0.1:" + leader.port + ", with ")
          .contains("  127.0.0.1:" + promoted + "  CHOSEN");
      votesAreThoseOfTheLogs(group, leader);
      theCommandRepliesAgree(group, leader, promoted);

      List<String> before = lines(leader, "history");
      assertThat(leader.terminate(30)).isZero();
      leader.restart();
      Await.until(
          "the leader has reloaded its history", WAIT_MILLIS, () -> !history(leader).isEmpty());
      assertThat(lines(leader, "history")).isEqualTo(before);
      for (int i = 0; i < group.supervisors().size(); i++) {
        Path file = directory.resolve("group/supervisor" + i + "/sentinel.conf.history.json");
        assertThat(Files.getPosixFilePermissions(file)).hasSize(2);
      }
    }
  }

  private static ServerProcess awaitLeader(ProcessGroup group) {
    List<ServerProcess> leaders = new ArrayList<>();
    Await.until(
        "a leader has completed the failover",
        WAIT_MILLIS,
        () -> {
          for (ServerProcess supervisor : group.supervisors()) {
            if (supervisor.output().contains("+failover-end ")) {
              leaders.add(supervisor);
              return hasRecordedItsFailover(supervisor);
            }
          }
          return false;
        });
    return leaders.get(0);
  }

  private static boolean hasRecordedItsFailover(ServerProcess supervisor) throws IOException {
    return history(supervisor).stream()
        .limit(1)
        .anyMatch(last ->
            "switched".equals(last.get("outcome")) && "leader".equals(last.get("standing")));
  }

  private static List<Map<String, String>> history(ServerProcess supervisor) throws IOException {
    return Query.entries(supervisor.port, "SENTINEL", "HISTORY", ProcessGroup.NAME);
  }

  /** Compares the reported votes with each supervisor's own log. */
  private void votesAreThoseOfTheLogs(ProcessGroup group, ServerProcess leader) throws Exception {
    JsonNode document =
        new ObjectMapper().readTree(String.join("\n", lines(leader, "explain", "--json")));
    assertThat(document.path("silent")).isEmpty();
    assertThat(document.path("accounts")).hasSize(group.supervisors().size());
    JsonNode account = document.path("accounts").get(0);
    String epoch = account.path("epoch").asString();
    Map<String, String> logged = new HashMap<>();
    for (ServerProcess supervisor : group.supervisors()) {
      String id = Query.text(supervisor.port, "SENTINEL", "MYID");
      supervisor
          .output()
          .lines()
          .filter(l -> l.contains("+vote-for-leader ") && l.endsWith(" " + epoch))
          .map(l -> l.split(" ", -1))
          .forEach(words -> logged.put(id, words[words.length - 2]));
    }
    int told = 0;
    for (JsonNode vote : account.path("votes")) {
      if (vote.path("state").asString().equals("given")) {
        String voter = vote.path("voter").asString();
        assertThat(vote.path("candidate").asString()).isEqualTo(logged.get(voter));
        told++;
      }
    }
    assertThat(told).isGreaterThanOrEqualTo(2);
  }

  private static void theCommandRepliesAgree(ProcessGroup group, ServerProcess leader, int promoted)
      throws IOException {
    try (RespClient client = group.supervisorAt(leader.port)) {
      Map<String, String> fields = history(leader).get(0);
      assertThat(fields)
          .containsEntry("outcome", "switched")
          .containsEntry("new-address", "127.0.0.1:" + promoted);
      String id = String.valueOf(fields.get("id"));
      String json = RespClient.text(client.call("SENTINEL", "EXPLAIN", ProcessGroup.NAME, id));
      assertThat(new ObjectMapper().readTree(json).path("id").asString()).isEqualTo(id);
      assertThat(client.call("SENTINEL", "EXPLAIN", ProcessGroup.NAME, "9999").toString())
          .as("an unknown id")
          .contains("Null");
      for (String wrong :
          List.of(
              "HISTORY nosuch",
              "EXPLAIN nosuch",
              "HISTORY mymaster COUNT 0",
              "HISTORY mymaster COUNT")) {
        assertThat(client.call(("SENTINEL " + wrong).split(" ")))
            .as(wrong)
            .isInstanceOf(RespValue.ErrorReply.class);
      }
      client.call("HELLO", "3");
      RespValue map =
          ((RespValue.Array) client.call("SENTINEL", "HISTORY", ProcessGroup.NAME)).items().get(0);
      assertThat(map).isInstanceOf(RespValue.MapValue.class);
    }
  }

  @Test
  void everySupervisorRecordsASwitchoverAsOrdered() throws Exception {
    try (ProcessGroup group = Product.group(5_000).start(directory.resolve("group"))) {
      lines(group.supervisors().get(0), "switchover", ProcessGroup.NAME);

      for (ServerProcess supervisor : group.supervisors()) {
        Await.until(
            "the supervisor knows the cause",
            WAIT_MILLIS,
            () ->
                Query.text(supervisor.port, "SENTINEL", "EXPLAIN", ProcessGroup.NAME)
                    .contains("\"cause\":\"ordered\""));
      }
    }
  }

  private static List<String> lines(ServerProcess supervisor, String... words) throws IOException {
    Cli.Outcome outcome = Cli.at(supervisor.port, String.join(" ", words));
    assertThat(outcome.status()).as(outcome.err().toString()).isZero();
    return outcome.out();
  }
}
