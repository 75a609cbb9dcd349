package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Observations;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A supervisor that has heard from a master and its replica. */
final class GroupFixture {

  static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);

  final EngineFixture engine = EngineFixture.fresh();

  /** The replica reports that it replicates from this host, with this state of the link. */
  GroupFixture(String masterHost, String link) {
    engine.connect(EngineFixture.MASTER);
    engine.answerInfo(
        EngineFixture.MASTER,
        "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online,offset=1,lag=0");
    engine.connect(REPLICA);
    engine.answerInfo(
        REPLICA,
        "role:slave\r\nmaster_host:%s\r\nmaster_port:6379\r\nmaster_link_status:%s"
            .formatted(masterHost, link));
  }

  MasterFacts facts(Observations.Network network) {
    SupervisorView view = engine.view();
    Observations observed =
        new Observations("", true, Map.of(), Map.of(), n -> Optional.empty(), List.of(), network);
    return new MasterFacts(view, engine.master(), engine.now(), observed);
  }
}
