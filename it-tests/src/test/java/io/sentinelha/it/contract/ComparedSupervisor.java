package io.sentinelha.it.contract;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One side of a comparison: a supervisor process and the masking for its replies. */
record ComparedSupervisor(String kind, ServerProcess supervisor, ReplyMasking masking) {

  private static final int WAIT_MILLIS = 30_000;
  private static final int DOWN_AFTER_MILLIS = 5_000;
  private static final int FAILOVER_TIMEOUT_MILLIS = 60_000;

  int port() {
    return supervisor.port;
  }

  RawClient open() throws IOException {
    return new RawClient(port());
  }

  /** Disables TILT mode, which a two-second stall on a loaded machine would trigger. */
  void forbidTilt() throws IOException {
    try (RawClient wire = open()) {
      wire.callInline("sentinel debug tilt-trigger 3600000 tilt-period 1");
      Await.until(
          kind + " is not in tilt",
          WAIT_MILLIS,
          () -> wire.callInline("info sentinel").contains("sentinel_tilt:0"));
    }
  }

  String ask(RawClient wire, String step) throws IOException {
    return masking.apply(wire.callInline(step));
  }

  /** The supervisor's id. */
  static String idOf(ServerProcess supervisor) throws IOException {
    return Query.text(supervisor.port, "SENTINEL", "MYID");
  }

  /** Starts a group with these supervisors and timeouts long enough for a loaded machine. */
  static ProcessGroup group(Path directory, List<List<String>> supervisors) throws IOException {
    return Product.group(DOWN_AFTER_MILLIS)
        .failoverTimeout(FAILOVER_TIMEOUT_MILLIS)
        .supervisors(supervisors)
        .start(directory);
  }
}
