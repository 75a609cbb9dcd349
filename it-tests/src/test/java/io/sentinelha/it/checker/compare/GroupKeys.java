package io.sentinelha.it.checker.compare;

import io.sentinelha.resp.RespValue;
import java.io.IOException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The sets of keys by which a run tells whose data a server has. */
enum GroupKeys {
  /** On every server before the supervisors start. */
  INITIAL,
  /** On an outside server from its start, and on nodes that were split off. */
  OUTSIDE,
  /** Written to an outside server just before an import ends. */
  OUTSIDE_LATE;

  static final int SIZE = 50;
  static final int WRITE_PERIOD_MILLIS = 50;

  void writeTo(PortClients clients, int port) throws IOException {
    clients.require(port, command("MSET", names().flatMap(name -> Stream.of(name, "value"))));
  }

  /** Returns how many of the keys a server has, or -1 if it does not tell. */
  int countOn(PortClients clients, int port) {
    return clients.call(port, command("EXISTS", names())) instanceof RespValue.Int count
        ? (int) count.value()
        : -1;
  }

  private Stream<String> names() {
    return IntStream.range(0, SIZE).mapToObj(i -> name() + i);
  }

  private static String[] command(String name, Stream<String> arguments) {
    return Stream.concat(Stream.of(name), arguments).toArray(String[]::new);
  }
}
