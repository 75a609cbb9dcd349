package io.sentinelha.core.status.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.NodeInfo;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The versions of releases that are newer than this one. */
final class RdbCompatibilityTest {

  private static final String FUTURE_REDIS = "redis_version:8.10.0\r\n";

  @Test
  void aFutureReleaseLoadsTheVersionsUpToItsOwn() {
    assertThat(RdbCompatibility.tooOld(NodeInfo.parse(FUTURE_REDIS), 15, OptionalInt.of(15)))
        .isEmpty();
    assertThat(RdbCompatibility.tooOld(NodeInfo.parse(FUTURE_REDIS), 16, OptionalInt.of(15)))
        .contains("Redis 8.10.0");
    assertThat(RdbCompatibility.tooOld(NodeInfo.parse(FUTURE_REDIS), 80, OptionalInt.empty()))
        .isPresent();
  }

  @Test
  void theBundledServerLoadsNoFutureVersion() {
    String bundled = "redis_version:7.0.15\r\natomicvar_api:java\r\n";

    assertThat(RdbCompatibility.tooOld(NodeInfo.parse(bundled), 14, OptionalInt.empty())).isEmpty();
    assertThat(RdbCompatibility.tooOld(NodeInfo.parse(bundled), 15, OptionalInt.empty()))
        .isPresent();
  }
}
