package io.sentinelha.it.metrics;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A group on redis-server whose supervisors serve HTTP on these ports. */
record HttpGroup(ProcessGroup group, List<Integer> ports) implements AutoCloseable {

  static final int WAIT_MILLIS = 90_000;
  private static final int DOWN_AFTER_MILLIS = 5_000;

  static HttpGroup start(Path directory, String... lines) throws IOException {
    List<Integer> ports = Ports.free(ProcessGroup.NODES);
    return new HttpGroup(
        Product.group(DOWN_AFTER_MILLIS).metricsPorts(ports).lines(lines).start(directory), ports);
  }

  /** A file of deploy/ with this group's addresses in place of the example's. */
  String example(String name) throws IOException {
    String text = Files.readString(CheckedCommand.ROOT.resolve("deploy").resolve(name));
    for (int i = 1; i <= ProcessGroup.NODES; i++) {
      text =
          text.replace("10.0.0.1" + i + ":9121", "127.0.0.1:" + ports.get(i - 1))
              .replace("10.0.0." + i + ":6379", "127.0.0.1:" + group.servers().get(i - 1).port);
    }
    return text;
  }

  @Override
  public void close() {
    group.close();
  }
}
