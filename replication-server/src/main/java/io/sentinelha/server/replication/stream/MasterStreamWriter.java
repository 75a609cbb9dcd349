package io.sentinelha.server.replication.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Numbers;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.PropagationSink;
import java.util.List;

/**
 * Writes a master's own commands into the replication stream: client writes, PING and GETACK. A
 * replica does not use it, because it forwards its master's stream unchanged.
 */
public final class MasterStreamWriter implements PropagationSink {

  private static final byte[] PING = "*1\r\n$4\r\nPING\r\n".getBytes(ISO_8859_1);
  private static final byte[] GETACK =
      "*3\r\n$8\r\nREPLCONF\r\n$6\r\nGETACK\r\n$1\r\n*\r\n".getBytes(ISO_8859_1);
  private static final byte[] SELECT = "SELECT".getBytes(ISO_8859_1);

  private final DataEngine engine;
  private final ReplicationHistory history;
  private final ReplicationStream stream;
  private final RequestEncoder select = new RequestEncoder();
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
      select.clear();
      select.array(2).bulk(SELECT).bulk(Numbers.text(db));
      stream.append(select.array(), 0, select.length());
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
    stream.append(PING, 0, PING.length);
  }

  /** Appends REPLCONF GETACK. */
  public void requestAcks() {
    stream.append(GETACK, 0, GETACK.length);
  }

  /**
   * Appends REPLCONF GETACK with an announcement in place of the {@code *}, which Redis ignores.
   */
  public void requestAcks(String announcement) {
    RequestEncoder command = new RequestEncoder();
    command.array(3);
    for (String part : List.of("REPLCONF", "GETACK", announcement)) {
      command.bulk(part.getBytes(ISO_8859_1));
    }
    stream.append(command.array(), 0, command.length());
  }
}
