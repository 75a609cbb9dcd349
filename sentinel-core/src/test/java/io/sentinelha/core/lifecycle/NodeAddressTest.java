package io.sentinelha.core.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeAddressTest {

  @ParameterizedTest
  @CsvSource({
    "db-0, db-0.nodes.shop.svc.cluster.local, true",
    "db-0.nodes.shop.svc.cluster.local, db-0.headless.shop.svc.cluster.local, true",
    "db-0.nodes.shop.svc, db-0.nodes.shop.svc.cluster.local, true",
    "db-0.nodes.shop.svc.cluster.local, db-0.nodes.blog.svc.cluster.local, false",
    "db-0.nodes.shop.svc.cluster.local, db-1.nodes.shop.svc.cluster.local, false",
    "db-0.nodes.shop.svc.east.local, db-0.nodes.shop.svc.west.local, false",
    "db.eu.example.com, db.us.example.com, false"
  })
  void aFullNameStandsOnlyForTheSamePodOfTheSameNamespace(
      String own, String known, boolean isSame) {
    assertThat(new NodeAddress(new Endpoint(own, 6379)).matches(new Endpoint(known, 6379)))
        .isEqualTo(isSame);
  }
}
