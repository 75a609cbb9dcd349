package io.sentinelha.it.contract;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A redis-sentinel and a Sentinel HA supervisor that monitor the same master and replicas, and are
 * each other's peer, so their replies can be compared.
 */
final class Twins implements AutoCloseable {

  private static final int PATIENCE_MILLIS = 30_000;

  private final ProcessGroup group;
  final Side real;
  final Side ours;

  private Twins(ProcessGroup group, Path folder) throws IOException {
    this.group = group;
    this.real = side("redis", folder, 0);
    this.ours = side("ours", folder, 1);
  }

  static Twins start(Path folder) throws IOException {
    ProcessGroup group = Side.group(folder, List.of(Side.REDIS, Side.OURS));
    try {
      Twins twins = new Twins(group, folder);
      twins.real.forbidTilt();
      twins.ours.forbidTilt();
      return twins;
    } catch (IOException | RuntimeException e) {
      group.close();
      throw e;
    }
  }

  private Side side(String kind, Path folder, int index) throws IOException {
    ServerProcess me = group.supervisors().get(index);
    ServerProcess peer = group.supervisors().get(1 - index);
    Masking masking =
        new Masking()
            .with(Side.idOf(me), "my id")
            .with(Side.idOf(peer), "the peer's id")
            .with(Integer.toString(me.port), "my port")
            .with(Integer.toString(peer.port), "the peer's port")
            .with(folder.resolve("supervisor" + index).toString(), "my folder");
    return new Side(kind, me, masking);
  }

  /** Waits until both are connected to all nodes, so that their flags are equal. */
  void awaitHealthy() {
    group.awaitHealthy(PATIENCE_MILLIS);
  }

  /** The replies to one request on new connections: redis-sentinel's first, then Sentinel HA's. */
  List<String> answers(String step) throws IOException {
    try (Wire their = real.open();
        Wire our = ours.open()) {
      return List.of(real.ask(their, step), ours.ask(our, step));
    }
  }

  @Override
  public void close() {
    group.close();
  }
}
