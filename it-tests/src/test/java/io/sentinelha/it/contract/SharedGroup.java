package io.sentinelha.it.contract;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A redis-sentinel and a Sentinel HA supervisor that monitor the same master and replicas, and are
 * each other's peer, so their replies can be compared.
 */
final class SharedGroup implements AutoCloseable {

  private static final int WAIT_MILLIS = 30_000;

  private final ProcessGroup group;
  final ComparedSupervisor real;
  final ComparedSupervisor ours;

  private SharedGroup(ProcessGroup group, Path directory) throws IOException {
    this.group = group;
    this.real = side("redis", directory, 0);
    this.ours = side("ours", directory, 1);
  }

  static SharedGroup start(Path directory) throws IOException {
    ProcessGroup group =
        ComparedSupervisor.group(directory, List.of(Product.REDIS_SENTINEL, Product.SUPERVISOR));
    try {
      SharedGroup twins = new SharedGroup(group, directory);
      twins.real.forbidTilt();
      twins.ours.forbidTilt();
      return twins;
    } catch (IOException | RuntimeException e) {
      group.close();
      throw e;
    }
  }

  private ComparedSupervisor side(String kind, Path directory, int index) throws IOException {
    ServerProcess me = group.supervisors().get(index);
    ServerProcess peer = group.supervisors().get(1 - index);
    ReplyMasking masking =
        new ReplyMasking()
            .with(ComparedSupervisor.idOf(me), "my id")
            .with(ComparedSupervisor.idOf(peer), "the peer's id")
            .with(Integer.toString(me.port), "my port")
            .with(Integer.toString(peer.port), "the peer's port")
            .with(directory.resolve("supervisor" + index).toString(), "my folder");
    return new ComparedSupervisor(kind, me, masking);
  }

  /** Waits until both are connected to all nodes, so that their flags are equal. */
  void awaitHealthy() {
    group.awaitHealthy(WAIT_MILLIS);
  }

  /** The replies to one request on new connections: redis-sentinel's first, then Sentinel HA's. */
  List<String> answers(String step) throws IOException {
    try (RawClient their = real.open();
        RawClient our = ours.open()) {
      return List.of(real.ask(their, step), ours.ask(our, step));
    }
  }

  @Override
  public void close() {
    group.close();
  }
}
