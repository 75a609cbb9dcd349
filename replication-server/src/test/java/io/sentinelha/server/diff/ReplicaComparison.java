package io.sentinelha.server.diff;

import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a command sequence on a master, and compares the data of its two replicas: one of the
 * master's own kind, and this server. The master is no reference, because it does not replicate
 * everything, such as the delivery counts of stream entries.
 */
final class ReplicaComparison {

  private static final int PIPELINE_DEPTH = 200;

  /** The step of a difference that is an unexpected full sync. */
  static final Step FULL_SYNCS = new Step(0, List.of("info", "stats"));

  private final int masterPort;
  private final int ourPort;
  private final SequenceComparison data;

  ReplicaComparison(int masterPort, int realPort, int ourPort, SequenceComparison data)
      throws IOException {
    this.masterPort = masterPort;
    this.ourPort = ourPort;
    this.data = data;
    for (int port : List.of(realPort, ourPort)) {
      try (RawClient replica = new RawClient(port)) {
        replica.call(SequenceGenerator.SMALL_NODES.toArray(String[]::new));
        replica.call("REPLICAOF", "127.0.0.1", Integer.toString(masterPort));
      }
    }
  }

  Optional<SequenceComparison.Difference> run(List<Step> steps, boolean resp3) {
    try (ServerConnections master = new ServerConnections(masterPort, resp3)) {
      master.admin.call("FLUSHALL");
      awaitReplicas(master.admin);
      String before = fullSyncs(master.admin);
      send(steps, master);
      awaitReplicas(master.admin);
      // A full sync would hide that a replicated command was refused.
      String after = fullSyncs(master.admin);
      return (after.equals(before)
              ? data.runWithoutFlush(List.of())
              : Optional.of(
                  new SequenceComparison.Difference(
                      0, FULL_SYNCS, before, after + " " + failedCommands())))
          .map(found ->
              new SequenceComparison.Difference(
                  steps.size(), found.step(), found.real(), found.ours()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs the steps and discards their replies. */
  static void send(List<Step> steps, ServerConnections server) throws IOException {
    List<Step> batch = new ArrayList<>();
    for (Step step : steps) {
      if (step.client() != 0 || step.isRest() || batch.size() == PIPELINE_DEPTH) {
        flush(batch, server);
      }
      if (step.isRest()) {
        SequenceComparison.rest();
      } else if (step.client() == 0) {
        batch.add(step);
      } else {
        server.endWait();
        if (step.client() == 1) {
          server.sendToWait(step);
        }
      }
    }
    flush(batch, server);
    server.endWait();
  }

  private static void flush(List<Step> batch, ServerConnections server) throws IOException {
    server.send(batch);
    server.receive(batch.size());
    batch.clear();
  }

  private static void awaitReplicas(RawClient master) throws IOException {
    master.call("PUBLISH", "end", ""); // WAIT covers the stream up to this client's last write.
    master.call("WAIT", "2", "0");
  }

  private List<String> failedCommands() throws IOException {
    try (RawClient replica = new RawClient(ourPort)) {
      return replica
          .call("INFO", "commandstats")
          .lines()
          .filter(line -> line.matches(".*failed_calls=[1-9].*"))
          .toList();
    }
  }

  private static String fullSyncs(RawClient master) throws IOException {
    return master
        .call("INFO", "stats")
        .lines()
        .filter(line -> line.startsWith("sync_full:"))
        .findFirst()
        .orElseThrow();
  }
}
