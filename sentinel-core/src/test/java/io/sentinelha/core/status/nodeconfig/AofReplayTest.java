package io.sentinelha.core.status.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.NodeInfo;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AofReplayTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          off resetchannels -@all,                      SKIPS_ORDINARY_WRITES
          off ~* &* +@all,                              COMPLETE
          off allkeys ALLCOMMANDS,                      COMPLETE
          on ~* resetchannels +@all -@admin +role,      COMPLETE
          on ~* +@all -keys -config|set,                COMPLETE
          on ~* -@all +@write +@connection,             COMPLETE
          on ~* +@all -select +select -incr +incr,      COMPLETE
          on ~a* +@all (~* +@write +select),            COMPLETE
          on ~* +@all -@dangerous,                      SKIPS_SOME_COMMANDS
          on ~* +@all -@scripting,                      SKIPS_SOME_COMMANDS
          on ~* +@all -flushall,                        SKIPS_SOME_COMMANDS
          on ~a* +@all,                                 SKIPS_ORDINARY_WRITES
          on %W~* +@all,                                SKIPS_ORDINARY_WRITES
          on ~* db=0 +@all,                             SKIPS_ORDINARY_WRITES
          on ~* -@all +@write,                          SKIPS_ORDINARY_WRITES
          on ~* +@all -@connection,                     SKIPS_ORDINARY_WRITES
          on ~* +@all -@hash,                           SKIPS_ORDINARY_WRITES
          on ~* +@all resetkeys,                        SKIPS_ORDINARY_WRITES
          on ~* +@all (~* +@all) reset,                 SKIPS_ORDINARY_WRITES
          on ~* (~* +@all) clearselectors (~a* +@all),  SKIPS_ORDINARY_WRITES
          """)
  void theRightsOfTheDefaultUserDecide(String rules, AofReplay expected) {
    assertThat(
            AofReplay.of(
                NodeInfo.parse("redis_version:7.0.15"), AclRules.of(List.of(rules.split(" ")))))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "redis_version:8.8.0, COMPLETE",
    "redis_version:7.0.15 atomicvar_api:java, COMPLETE",
    "redis_version:7.2.4 valkey_version:9.1.0, SKIPS_ORDINARY_WRITES"
  })
  void onlySomeServersCheckThem(String info, AofReplay expected) {
    assertThat(AofReplay.of(NodeInfo.parse(info.replace(" ", "\r\n")), AclRules.of(List.of("off"))))
        .isEqualTo(expected);
  }
}
