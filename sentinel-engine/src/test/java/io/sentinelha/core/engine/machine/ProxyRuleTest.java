package io.sentinelha.core.engine.machine;

import static io.sentinelha.core.engine.machine.EngineFixture.MASTER;
import static io.sentinelha.core.engine.machine.EngineFixture.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.stock.AliasedRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ProxyRuleTest {

  @Test
  void aLevelAndAReplicaReachTheProxiesOnlyOnceTheyAreSaved() {
    EngineFixture engine = EngineFixture.fresh().withSlowDisk();
    engine.ask(id -> new Event.Set(id, NAME, List.of("write-safety", "lossless")));
    assertThat(rule(engine)).isEmpty();
    engine.saved();
    assertThat(rule(engine)).contains("- 1 all 10.0.0.1:6379 10.0.0.1:6379");

    engine.connect(MASTER);
    engine.answerInfo(MASTER, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");
    engine.advance(100);
    assertThat(rule(engine)).contains("- 1 all 10.0.0.1:6379 10.0.0.1:6379");
    engine.saved();
    assertThat(rule(engine)).contains("- 1 all 10.0.0.1:6379 10.0.0.1:6379 10.0.0.2:6379");
  }

  @Test
  void aMemberComesWithItsResolvedAddressAndTheNameThatTheMasterLists() {
    DurableState.Primary group =
        new DurableState.Primary(
            NAME,
            MASTER,
            Epoch.ZERO,
            Epoch.ZERO,
            PrimarySettings.defaults(2).withWriteSafety(WriteSafety.LOSSLESS),
            List.of(new Endpoint("b.test", 6379), new Endpoint("10.0.0.3", 6379)),
            List.of());
    EngineFixture engine =
        new EngineFixture(
            new DurableState(
                EngineFixture.ME,
                Epoch.ZERO,
                new DurableState.Identity("", 0, Credentials.NONE, true, true),
                List.of(group),
                Map.of("b.test", "10.0.0.2", "c.test", "10.0.0.3")));

    engine.connect(MASTER);
    engine.answerInfo(MASTER, "role:master\r\nslave0:ip=c.test,port=6379,state=online");

    assertThat(rule(engine))
        .contains(
            "- 1 all 10.0.0.1:6379 10.0.0.1:6379 10.0.0.3:6379,c.test:6379 b.test:6379,10.0.0.2:6379");
  }

  private static Optional<String> rule(EngineFixture engine) {
    return engine.master().proxies().rule().map(AliasedRule::toString);
  }
}
