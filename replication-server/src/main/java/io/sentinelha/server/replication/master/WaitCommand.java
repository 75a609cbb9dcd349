package io.sentinelha.server.replication.master;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandExecutor;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Implements WAIT and {@code min-replicas-to-write}. */
public final class WaitCommand {

  private static final CommandError TOO_FEW =
      CommandError.of("NOREPLICAS Not enough good replicas to write.");

  private final DataEngine engine;
  private final ReplicationSettings settings;
  private final ConnectedReplicas replicas;
  private final AckRequester acks;
  private final Set<ServerClient> waiting = new LinkedHashSet<>();

  public WaitCommand(ReplicationContext parts, AckRequester acks) {
    this.engine = parts.engine();
    this.settings = parts.settings();
    this.replicas = parts.replicas();
    this.acks = acks;
    engine.clients().onClose(waiting::remove);
  }

  public void waitForReplicas(DataCall call) {
    if (engine.isReplica()) {
      throw CommandError.of(
          "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if"
              + " a replica is configured to be writable (which is not the default) writes to"
              + " replicas are just local and are not propagated.");
    }
    long wanted = call.args().number(1);
    CommandError refusal = CommandError.of("ERR timeout is not an integer or out of range");
    long millis = call.args().number(2, refusal);
    if (millis < 0) {
      throw CommandError.of("ERR timeout is negative");
    }
    ServerClient client = call.client();
    long offset = client.writeOffset();
    int acknowledged = replicas.countAcknowledged(offset);
    if (acknowledged >= wanted || !call.mayBlock()) {
      waiting.remove(client);
      call.reply().integer(acknowledged);
      return;
    }
    if (waiting.add(client)) {
      acks.request();
    }
    call.block(
        List.of(),
        null,
        false,
        millis,
        reply -> {
          waiting.remove(client);
          reply.integer(replicas.countAcknowledged(offset));
        });
  }

  /** Wakes the clients in WAIT after an acknowledgement. */
  public void check() {
    if (!waiting.isEmpty()) {
      for (ServerClient client : List.copyOf(waiting)) {
        if (client.isBlocked()) {
          engine.blocking().wake(client);
        } else {
          waiting.remove(client);
        }
      }
    }
  }

  /** Rejects a write with NOREPLICAS if too few replicas are within the allowed lag. */
  public @Nullable CommandError mayWrite(ServerClient client, Command command) {
    long minReplicas = settings.minReplicas.value();
    if (minReplicas == 0
        || settings.maxLag.value() == 0
        || engine.isReplica()
        || !DataCommandExecutor.changesData(client, command)) {
      return null;
    }
    return replicas.countWithinMaxLag() < minReplicas ? TOO_FEW : null;
  }
}
