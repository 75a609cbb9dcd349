package io.sentinelha.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.Finding.Impact;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A finding reaches the command line whole. */
final class FindingJsonTest {

  @Test
  void theArgumentsOfEveryCommandSurvive() {
    RemedyCommands commands =
        new RemedyCommands("it's", Credentials.NONE, Observations.ofRedisSentinel("-h a -p 1"));
    Endpoint node = new Endpoint("::1", 6379);
    Finding sent =
        FindingCode.LEFT_ALONE
            .critical(
                "text",
                Remedy.of("either: ")
                    .then(commands.redis(node, "SET", "", "a b"))
                    .then(". Or")
                    .withLastResort(commands.setPassword(), commands.sentinel("failover")))
            .about(node)
            .causing(Impact.WRITES)
            .from(40);

    JsonNode json = FindingJson.write(sent, 100);
    Remedy remedy = FindingJson.remedy(json).orElseThrow();

    assertThat(remedy).isEqualTo(Remedy.of(sent));
    assertThat(FindingJson.read(json, 100, remedy)).isEqualTo(sent);
    assertThat(remedy.connectedBy("-p 2"))
        .hasToString(
            "either: redis-cli -h ::1 -p 6379 SET '' 'a b'. Or:"
                + " sentinel set --all 'it'\\''s' auth-pass \"${MASTER_PASSWORD:?}\" -p 2;"
                + " sentinel failover 'it'\\''s' -p 2");
  }
}
