package io.sentinelha.it.contract;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One side of a comparison: a supervisor process and the masking for its replies. */
record Side(String kind, ServerProcess supervisor, Masking masking) {

  static final List<String> REDIS = List.of("redis-server", "{conf}", "--sentinel");

  /** Tests run in their module's directory. */
  static final List<String> OURS =
      List.of(Path.of("..", "bin", "sentinel").toAbsolutePath().normalize().toString(), "{conf}");

  private static final int PATIENCE_MILLIS = 30_000;
  private static final int DOWN_AFTER_MILLIS = 5_000;
  private static final int FAILOVER_TIMEOUT_MILLIS = 60_000;

  int port() {
    return supervisor.port;
  }

  Wire open() throws IOException {
    return new Wire(port());
  }

  /** Disables TILT mode, which a two-second stall on a loaded machine would trigger. */
  void forbidTilt() throws IOException {
    try (Wire wire = open()) {
      wire.ask("sentinel debug tilt-trigger 3600000 tilt-period 1");
      Await.until(
          kind + " is not in tilt",
          PATIENCE_MILLIS,
          () -> wire.ask("info sentinel").contains("sentinel_tilt:0"));
    }
  }

  String ask(Wire wire, String step) throws IOException {
    return masking.apply(wire.ask(step));
  }

  /** The supervisor's id. */
  static String idOf(ServerProcess supervisor) throws IOException {
    try (Wire wire = new Wire(supervisor.port)) {
      return wire.ask("sentinel myid").substring("$40\r\n".length()).trim();
    }
  }

  /** Starts a group with these supervisors and timeouts long enough for a loaded machine. */
  static ProcessGroup group(Path folder, List<List<String>> supervisors) throws IOException {
    return ProcessGroup.start(
        new ProcessGroup.Setup(
            supervisors,
            ProcessGroup.REDIS_SERVERS,
            DOWN_AFTER_MILLIS,
            FAILOVER_TIMEOUT_MILLIS,
            List.of()),
        folder);
  }
}
