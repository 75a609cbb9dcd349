package io.sentinelha.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ContainerGroup;
import io.sentinelha.group.ContainerNode;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Product;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Checks the safety invariants of elections against the supervisors' histories and recordings. */
final class ElectionInvariants {

  private static final Pattern VOTE = Pattern.compile("\\+vote-for-leader (\\w+) (\\d+)");

  /** Facts, such as the leader of an epoch, on which all supervisors must always agree. */
  private final Map<String, String> facts = new TreeMap<>();

  /** An epoch has one leader and one new master. */
  void checkHistory(ContainerNode supervisor) throws IOException {
    try (RespClient client = supervisor.connect()) {
      client.send("SENTINEL", "HISTORY", ContainerGroup.NAME);
      for (RespValue entry : RespClient.elements(client.receive(30_000))) {
        Map<String, String> fields = RespClient.toMap(entry);
        if ("leader".equals(fields.get("standing"))) {
          note("leader of " + fields.get("id"), supervisor.name);
        }
        if ("switched".equals(fields.get("outcome"))) {
          note("master after " + fields.get("id"), fields.getOrDefault("new-address", ""));
        }
      }
    }
  }

  /** The replay matches the recording, and the supervisor voted once per epoch across restarts. */
  void checkRecording(ContainerNode supervisor, Path recording) throws IOException {
    String replay =
        CheckedCommand.run(recording, Product.launcher(), "replay", recording.toString());
    assertThat(replay).contains("\nthe replay matches the recording");
    VOTE.matcher(replay)
        .results()
        .forEach(vote ->
            note("vote of " + supervisor.name + " in epoch " + vote.group(2), vote.group(1)));
  }

  long count(String kind) {
    return facts.keySet().stream().filter(fact -> fact.startsWith(kind)).count();
  }

  private void note(String fact, String value) {
    assertThat(facts.computeIfAbsent(fact, unknown -> value)).as(fact).isEqualTo(value);
  }
}
