package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.machine.EngineFixture;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeFactsTest {

  @Test
  void readsTheLinesThatRepeat() {
    NodeFacts facts =
        NodeInfo.parse(
            String.join(
                "\r\n",
                "# Replication",
                "connected_slaves:3",
                "slave0:ip=10.0.0.2,port=6379,state=online,offset=9,lag=4",
                "slave1:ip=10.0.0.3,port=6379,state=online,offset=9,lag=40",
                "slave2:ip=10.0.0.4,port=6379,state=wait_bgsave,offset=0,lag=0",
                "module:name=search,ver=1",
                "module:name=ReJSON,ver=2",
                "db0:keys=5,expires=0",
                "db12:keys=7,expires=1"));

    assertThat(facts.replication().replicas()).isEqualTo(3);
    assertThat(facts.replication().responsiveReplicas()).isEqualTo(1);
    assertThat(facts.server().modules()).containsExactly("search", "ReJSON");
    assertThat(facts.keyspace().keysIn(Optional.empty())).isEqualTo(12);
    assertThat(facts.keyspace().keysIn(Optional.of(12))).isEqualTo(7);
    assertThat(facts.keyspace().keysIn(Optional.of(1))).isZero();
    assertThat(facts.memory().use().limit()).isZero();
  }

  @Test
  void aViewsReplyIsParsedOnlyOnce() {
    EngineFixture engine = EngineFixture.fresh();
    engine.connect(EngineFixture.MASTER);
    engine.answerInfo(EngineFixture.MASTER, "role:master\r\naof_last_write_status:err");
    NodeFacts first = factsOfMaster(engine);

    assertThat(first.persistence().cannotWrite()).isTrue();
    assertThat(factsOfMaster(engine)).isSameAs(first);

    engine.answerInfo(EngineFixture.MASTER, "role:master\r\naof_last_write_status:ok");
    assertThat(factsOfMaster(engine).persistence().cannotWrite()).isFalse();
  }

  private static NodeFacts factsOfMaster(EngineFixture engine) {
    return engine.view().primaries().values().iterator().next().node().info();
  }

  @Test
  void aFieldThatIsAbsentIsNeitherOnNorOff() {
    NodeFacts facts = NodeInfo.NONE;

    assertThat(facts.isKnown()).isFalse();
    assertThat(facts.persistence().aof().isOn()).isFalse();
    assertThat(facts.persistence().aof().isOff()).isFalse();
    assertThat(facts.replication().connections()).isEmpty();
    assertThat(facts.lossless().withholdsConfirmations()).isFalse();
    assertThat(facts.handover().millisLeft()).isEmpty();
    assertThat(facts.server().lacksConfigFile()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-1", "many", "18446744073709551615"})
  void aMalformedNumberIsZero(String value) {
    NodeFacts facts =
        NodeInfo.parse("maxmemory:%s\r\ndb%1$s:keys=%1$s\r\nslave0:%1$s".formatted(value));

    assertThat(facts.memory().use().limit()).isZero();
    assertThat(facts.keyspace().keys()).isEmpty();
    assertThat(facts.replication().listed().get(0).address()).isEmpty();
  }

  @Test
  void theLinkOfAStandbyIsNoReplica() {
    NodeFacts facts =
        NodeInfo.parse(
            """
            connected_slaves:2
            slave0:ip=a,port=-1,state=online,offset=0,lag=0
            slave1:ip=b,port=6379,state=online,offset=9,lag=0
            """);

    assertThat(facts.replication().replicas()).isEqualTo(1);
    assertThat(facts.replication().responsiveReplicas()).isEqualTo(1);
  }
}
