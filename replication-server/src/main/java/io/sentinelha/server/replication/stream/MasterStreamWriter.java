package io.sentinelha.server.replication.stream;

import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.codec.OutgoingCommand;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.PropagationSink;

/**
 * Writes a master's own commands into the replication stream: client writes, PING and GETACK. A
 * replica does not use it, because it forwards its master's stream unchanged.
 */
public final class MasterStreamWriter implements PropagationSink {

  private final DataEngine engine;
  private final ReplicationHistory history;
  private final ReplicationStream stream;
  private final RequestEncoder encoder = new RequestEncoder();
  private int database = NO_DATABASE;

  public MasterStreamWriter(
      DataEngine engine, ReplicationHistory history, ReplicationStream stream) {
    this.engine = engine;
    this.history = history;
    this.stream = stream;
  }

  @Override
  public boolean isActive() {
    return stream.exists() && !engine.isReplica() && !engine.keys().isLoading();
  }

  @Override
  public void write(int db, int lastDb, byte[] bytes, int from, int length) {
    if (db != NO_DATABASE && db != database) {
      append("SELECT", db);
    }
    if (db != NO_DATABASE) {
      database = lastDb;
    }
    stream.append(bytes, from, length);
    ServerClient client = engine.executor().running();
    if (client != null) {
      client.wroteUpTo(history.offset());
    }
  }

  /** Forces a SELECT before the next command, because a replica starts reading here. */
  public void selectAgain() {
    database = NO_DATABASE;
  }

  /** The database that the stream has selected. */
  public int database() {
    return database;
  }

  public void ping() {
    append("PING");
  }

  /** Appends REPLCONF GETACK. */
  public void requestAcks() {
    requestAcks("*");
  }

  /**
   * Appends REPLCONF GETACK with an announcement in place of the {@code *}, which Redis ignores.
   */
  public void requestAcks(String announcement) {
    append("REPLCONF", "GETACK", announcement);
  }

  private void append(Object... command) {
    encoder.clear();
    OutgoingCommand.of(command).encode(encoder);
    stream.append(encoder.array(), 0, encoder.length());
  }
}
