package io.sentinelha.cli.demo;

import io.sentinelha.group.LocalGroup;
import io.sentinelha.group.Node;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;

/** The demo's second step: a switchover as a client without Sentinel support sees it. */
final class DemoSwitchover {

  private static final int WRITES_BEFORE_AND_AFTER = 200;

  private DemoSwitchover() {}

  /** Returns true if a client of this port saw no error, and each of its writes counted once. */
  static boolean run(LocalGroup<?> group, int port, PrintWriter out) throws IOException {
    Node former = group.master();
    try (DemoCounter client = new DemoCounter(port)) {
      client.awaitReplies(WRITES_BEFORE_AND_AFTER);
      Node next = group.switchover();
      client.awaitReplies(WRITES_BEFORE_AND_AFTER);
      DemoCounter.Outcome seen = client.finish();
      String counter = counterOn(group, next);
      out.printf("  the master moved from port %s to port %s%n", former.port(), next.port());
      out.printf(
          "  %s increments were acknowledged, and the counter is %s%n",
          seen.acknowledged().size(), counter);
      seen.errors().stream().distinct().forEach(error -> out.println("  error: " + error));
      out.printf(
          "%nclient errors: %s; the slowest write took %.0f ms%n",
          seen.errors().size(), seen.slowestNanos() / 1e6);
      return seen.errors().isEmpty() && counter.equals(Long.toString(seen.acknowledged().size()));
    }
  }

  private static String counterOn(LocalGroup<?> group, Node server) throws IOException {
    try (RespClient client = group.connect(server)) {
      return RespClient.text(client.call("GET", DemoCounter.KEY));
    }
  }
}
