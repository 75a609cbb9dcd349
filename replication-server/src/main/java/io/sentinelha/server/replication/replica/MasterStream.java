package io.sentinelha.server.replication.replica;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.replication.stream.ReplicationStream;
import io.sentinelha.server.replication.wire.MasterTransport;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The command stream of a {@link MasterLink}: applies it as the master's client, and holds it back
 * during CLIENT PAUSE, which also freezes a replica's data.
 */
final class MasterStream {

  private static final long PAUSE_POLL_MILLIS = 2;

  private final DataEngine engine;
  private final MasterTransport wire;
  private final ServerClient client;
  private final ReplicationStreamApplier applier;
  private final Consumer<String> onProblem;
  private final ByteArrayOutputStream held = new ByteArrayOutputStream();

  /**
   * Opens the master's client.
   *
   * @param database the database that the stream has selected
   * @param onProblem receives the reason why the stream cannot continue
   */
  MasterStream(
      DataEngine engine,
      ReplicationStream backlog,
      MasterTransport wire,
      int database,
      Consumer<Args> onGetAck,
      Consumer<String> onProblem) {
    this.engine = engine;
    this.wire = wire;
    this.onProblem = onProblem;
    client = engine.clients().open(wire);
    client.authenticate(true, "default");
    client.replyMode(ServerClient.ReplyMode.OFF);
    client.attach(LinkRole.class, LinkRole.MASTER);
    DataSession.of(client).select(engine.databases().get(database));
    applier = new ReplicationStreamApplier(engine, backlog, client, onGetAck);
  }

  /** The number of received bytes that are not yet part of the offset. */
  long pending() {
    return applier.pending() + held.size();
  }

  int database() {
    return client.session().database();
  }

  @Nullable FailedMasterCommand failure() {
    return applier.failure();
  }

  /** Whether reading is suspended for a pause, so that silence is not the master's fault. */
  boolean isHeld() {
    return held.size() > 0;
  }

  void receive(byte[] bytes, int from, int to) {
    if (isHeld() || engine.pause().isRequestedByClient()) {
      if (!isHeld()) {
        wire.reading(false);
        engine.scheduler().after(PAUSE_POLL_MILLIS, this::awaitEndOfPause);
      }
      held.write(bytes, from, to - from);
      return;
    }
    String problem = applier.receive(bytes, from, to);
    if (problem != null) {
      onProblem.accept(problem);
    }
  }

  private void awaitEndOfPause() {
    if (!isHeld()) {
      return; // The stream has ended.
    }
    engine.updateTime();
    if (engine.pause().isRequestedByClient()) {
      engine.scheduler().after(PAUSE_POLL_MILLIS, this::awaitEndOfPause);
    } else {
      resume(held);
      engine.endIteration();
    }
  }

  /** Resumes reading, and takes the bytes that arrived while it was suspended. */
  void resume(ByteArrayOutputStream waiting) {
    wire.reading(true);
    byte[] bytes = waiting.toByteArray();
    waiting.reset();
    if (bytes.length > 0) {
      receive(bytes, 0, bytes.length);
    }
  }

  /** Stops execution, and discards what has not been applied. */
  void end() {
    applier.end();
    held.reset();
  }

  void closeClient() {
    engine.clients().close(client);
  }
}
