package io.sentinelha.it.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Query;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Restarts every process of some groups and of their sites, and checks what must survive. */
final class FullRestart {

  private static final int EXIT_SECONDS = 60;

  private FullRestart() {}

  static void of(SiteGroup... groups) throws IOException, InterruptedException {
    List<ServerProcess> watchers = new ArrayList<>();
    List<ServerProcess> nodes = new ArrayList<>();
    List<String> before = new ArrayList<>();
    for (SiteGroup group : groups) {
      before.add(describe(group));
      group.proxy().ifPresent(watchers::add);
      watchers.addAll(group.site.supervisors);
      ServerProcess master = group.master();
      nodes.add(master);
      group.nodes.stream().filter(node -> node != master).forEach(nodes::add);
    }
    for (ServerProcess watcher : watchers) {
      watcher.kill();
    }
    for (ServerProcess node : nodes) {
      assertThat(node.terminate(EXIT_SECONDS)).isZero();
    }
    for (SiteGroup group : groups) {
      group.startNodes();
    }
    for (ServerProcess watcher : watchers) {
      watcher.restart();
    }
    List<String> after = new ArrayList<>();
    for (SiteGroup group : groups) {
      group.site.awaitSupervisors();
    }
    for (SiteGroup group : groups) {
      group.awaitHealthy();
      after.add(describe(group));
      if (group.site.certificate.isEmpty()) {
        for (ServerProcess node : group.nodes) {
          assertThat(Query.text(node.port, "DBSIZE")).startsWith("NOAUTH");
        }
      }
    }
    assertThat(after).isEqualTo(before);
  }

  private static String describe(SiteGroup group) throws IOException {
    String role = group.site.hasSupervisors() ? group.status("role") : "outside";
    return "%s, master %d, %s keys".formatted(role, group.master().port, group.keyCount());
  }
}
