package io.sentinelha.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.sentinelha.server.command.CommandFamilies;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A small command must not copy parts of a large value in order to be able to undo itself. */
final class CheckpointCostTest {

  private static final int REPEATS = 100;

  private final TestClient client = new TestEngine(CommandFamilies.all()).client();

  @Test
  void consumersAllocateNoMoreOnALargeStream() {
    fill("small", 0);
    fill("large", Runtime.getRuntime().maxMemory() / 64 / 100_000);

    for (String command :
        List.of(
            "XREADGROUP GROUP g c COUNT 1 BLOCK 5000000 STREAMS <key> >",
            "XCLAIM <key> g d 0 <id>",
            "XAUTOCLAIM <key> g c 0 <id> COUNT 1",
            "XACK <key> g <id>",
            "XDEL <key> <id>")) {
      long onSmall = allocation(command.replace("<key>", "small"));
      assertThat(allocation(command.replace("<key>", "large")))
          .as(command)
          .isLessThan(onSmall + 1000);
    }
  }

  private void fill(String key, long largeEntries) {
    client.line("XGROUP CREATE " + key + " g 0 MKSTREAM");
    for (int id = 1; id <= REPEATS; id++) {
      client.line("XADD " + key + " " + id + " f v");
    }
    String script =
        "redis.set_repl(0) local v = ('v'):rep(100000)"
            + " for i = 1, ARGV[1] do redis.call('xadd', KEYS[1], '*', 'f', v) end";
    assertThat(client.call("EVAL", script, "1", key, "" + largeEntries)).doesNotStartWith("-");
  }

  /** The least that one execution allocates, which leaves out class loading. */
  private long allocation(String command) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long least = Long.MAX_VALUE;
    for (int id = 1; id <= REPEATS; id++) {
      String line = command.replace("<id>", "" + id);
      long before = threads.getCurrentThreadAllocatedBytes();
      String reply = client.line(line);
      least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
      assertThat(reply).as(line).containsAnyOf(id + "-0", ":1");
    }
    return least;
  }
}
