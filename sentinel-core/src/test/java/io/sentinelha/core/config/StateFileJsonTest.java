package io.sentinelha.core.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.SkipMemory;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.standby.StandbyText;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.ServerSet;
import io.sentinelha.quorum.stock.Succession;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The keys of the state file come from Java names, so this sample shows an accidental change. */
final class StateFileJsonTest {

  private static final String STANDBY =
      "generation_own:2,generation_seen:1,master_c:0,fork_a_b:100,fork_b_c_handover:200,"
          + "copy_skipped:3,copy_seeded:4,copy_seed_s:50,bound_floor:60,bound_successor_r1:0,"
          + "consent_3_run_s:40";

  private static String sample() throws IOException {
    try (InputStream in = StateFileJsonTest.class.getResourceAsStream("revision-2.state.json")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    }
  }

  private static StateFileContent content() {
    ServerSet two = new ServerSet(List.of("db1:1", "[::1]:2"), 1);
    ServerSet three = new ServerSet(List.of("db1:1", "[::1]:2", "db3:3"), 1);
    StockMemory stock =
        new StockMemory(
            true,
            Optional.of(new StockMemory.Leader(4, "s1")),
            List.of("r1", "r2"),
            List.of("r3"),
            ForkLog.NONE.with(new Fork("a", "b", 60)),
            Optional.of(new Succession(4, ReplicationPosition.at("b", 90), List.of("a"), true)),
            Optional.of(ReplicaSetRecord.propose(4, "s1", two, three)),
            new SkipMemory(
                List.of("bf.add@1f"),
                List.of(
                    new SkipMemory.Errors(new Endpoint("::1", 2), "r2", 3, 70, List.of()),
                    new SkipMemory.Errors(
                        new Endpoint("db3", 3), "r3", 0, 0, List.of("skip", "bf.add@1f")))),
            Optional.of(new Endpoint("db2", 7379)));
    SavedRole role =
        SavedRole.parse("4,standby@3,standby@3 aaaa:100")
            .orElseThrow()
            .with(StandbyText.parse(STANDBY).orElseThrow());
    return new StateFileContent(
        Map.of(),
        Map.of(),
        Map.of(),
        List.of(),
        Map.of(),
        Map.of("copy", role),
        Map.of(),
        new TreeMap<>(Map.of("orders", stock, "new", StockMemory.NONE.vouching(true))),
        Map.of(),
        Optional.empty());
  }

  @Test
  void eachPartOfTheMemoryIsWrittenAndReadAsInTheSample() throws Exception {
    assertThat(new String(StateFileJson.write(content()), UTF_8)).isEqualTo(sample());
    assertThat(StateFileJson.read("state", sample().getBytes(UTF_8))).isEqualTo(content());
  }

  /** Without its generation, release 1.5.0 would let "follow --discard" erase a promoted site. */
  @Test
  void aSitesGenerationStaysWhereTheLastReleaseReadsIt() {
    JsonNode file = new JsonMapper().readTree(StateFileJson.write(content()));

    assertThat(file.at("/marks/copy").asString("")).startsWith("generation_own:2,");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "confirmations" : 1 | "confirmations" : 0 | "stock.orders" has no valid "replica-set.confirming"
          "witnesses" : [ ]   | "witnesses" : null  | "stock.new" has no valid "witnesses"
          "sequence"          | "number"            | "stock.orders" has no valid "forks.entries.sequence"
          """)
  void aDamagedMemoryIsNamed(String intact, String damaged, String message) throws Exception {
    byte[] content = sample().replace(intact, damaged).getBytes(UTF_8);

    assertThatThrownBy(() -> StateFileJson.read("state", content))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(message);
  }
}
