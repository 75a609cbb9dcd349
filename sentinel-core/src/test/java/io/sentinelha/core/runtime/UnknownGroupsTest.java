package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

final class UnknownGroupsTest {

  private long now;
  private final UnknownGroups groups = new UnknownGroups(() -> now);

  @Test
  void aGroupIsReportedWhileItsNodesKeepAskingInVain() {
    for (; now <= 15_000; now += 5_000) {
      assertThat(groups.finding(Set.of())).isEmpty();
      groups.asked("shop.cache");
    }

    assertThat(groups.finding(Set.of()).orElseThrow().text()).contains("shop.cache");
    assertThat(groups.finding(Set.of("shop.cache"))).isEmpty();
    now += 15_000;
    assertThat(groups.finding(Set.of())).isEmpty();
  }
}
