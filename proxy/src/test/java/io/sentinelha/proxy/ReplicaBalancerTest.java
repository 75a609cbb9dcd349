package io.sentinelha.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.proxy.routing.Backend;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplicaBalancerTest {
  private static Backend backend(String name) {
    return new Backend(InetSocketAddress.createUnresolved(name, 1), name);
  }

  @Test
  void returningReplicaGetsItsShareInSmallSteps() {
    ReplicaBalancer balancer = new ReplicaBalancer();
    List<Backend> open = List.of(backend("busy"), backend("returned"));
    for (int i = 0; i < 101; i++) {
      balancer.onOpened(open.get(0));
    }
    List<Integer> steps = new ArrayList<>();
    for (var surplus = balancer.surplus(open);
        surplus.isPresent();
        surplus = balancer.surplus(open)) {
      steps.add(surplus.get().connections());
      for (int i = 0; i < surplus.get().connections(); i++) {
        balancer.onClosed(surplus.get().server());
        balancer.onOpened(balancer.pick(open));
      }
    }

    assertThat(steps).allMatch(step -> step <= 10);
    assertThat(steps.stream().mapToInt(step -> step).sum()).isEqualTo(50);
  }
}
