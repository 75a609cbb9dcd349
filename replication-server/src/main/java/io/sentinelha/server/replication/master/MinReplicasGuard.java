package io.sentinelha.server.replication.master;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandGuard;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.DataCommandExecutor;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code min-replicas-to-write}. A view change closes the links of healthy replicas, so
 * they get {@code min-replicas-max-lag} to return. Meanwhile writes wait without being executed.
 */
public final class MinReplicasGuard {

  private static final CommandError TOO_FEW =
      CommandError.of("NOREPLICAS Not enough good replicas to write.");

  private final DataEngine engine;
  private final ReplicationSettings settings;
  private final ConnectedReplicas replicas;

  /** When the replicas must have returned from a view change; 0 if none is in progress. */
  private long expectedByMillis;

  public MinReplicasGuard(ReplicationContext parts) {
    this.engine = parts.engine();
    this.settings = parts.settings();
    this.replicas = parts.replicas();
  }

  public void register(DataCommandRegistry registry) {
    CommandGuard.Switch guard = registry.guard(CommandGuard.GuardStage.REPLICAS, this::check);
    settings.minReplicas.onChange(() -> guard.set(settings.minReplicas.value() > 0));
    engine.executor().setWritesWaitTest(this::writesWait);
    replicas.onChange(() -> engine.scheduler().after(0, this::retryWrites));
    registry.cron(this::retryWrites);
  }

  /** Called when a promise or a new term has closed the replicas' links. */
  public void expectReplicas() {
    expectedByMillis = engine.now() + 1000 * settings.maxLag.value();
  }

  private boolean writesWait() {
    return expectedByMillis != 0 && hasTooFewReplicas();
  }

  private void retryWrites() {
    if (expectedByMillis == 0) {
      return;
    }
    // A switchover keeps the old master paused for as long as it takes.
    if (engine.now() >= expectedByMillis && !engine.pause().isActive()) {
      expectedByMillis = 0;
    }
    if (!writesWait() && !engine.pause().isActive()) {
      engine.clients().resumePaused();
    }
  }

  private boolean hasTooFewReplicas() {
    return settings.maxLag.value() > 0
        && !engine.isReplica()
        && replicas.countWithinMaxLag() < settings.minReplicas.value();
  }

  private @Nullable CommandError check(ServerClient client, Command command, Args args) {
    boolean isRefused =
        expectedByMillis == 0
            && DataCommandExecutor.changesData(client, command)
            && hasTooFewReplicas();
    return isRefused ? TOO_FEW : null;
  }
}
