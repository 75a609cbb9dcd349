package io.sentinelha.server.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Encoder;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.persist.file.StreamPosition;
import io.sentinelha.server.persist.load.LoadListener;
import io.sentinelha.server.replication.master.OwnParts;
import io.sentinelha.server.replication.master.SyncedWrites;
import io.sentinelha.server.replication.replica.EmptyMasters;
import io.sentinelha.server.replication.replica.Upstream;
import io.sentinelha.server.replication.stream.History;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preserves the replication ID and offset across a restart by storing them in the RDB file and the
 * AOF, so that both masters and replicas can resume with a partial resync.
 */
final class Continuity implements LoadListener {

  private static final Logger log = LoggerFactory.getLogger(Continuity.class);
  private static final byte[] DEL = "DEL".getBytes(ISO_8859_1);

  private final OwnParts parts;
  private final Upstream upstream;
  private final SyncedWrites synced;
  private final Claims claims;
  private final Encoder encoder = new Encoder();

  Continuity(OwnParts parts, Upstream upstream, SyncedWrites synced, Claims claims) {
    this.synced = synced;
    this.claims = claims;
    this.parts = parts;
    this.upstream = upstream;
  }

  void register(Persistence persistence) {
    parts.participant().open();
    persistence.position(this::position);
    persistence.onLoad(this);
  }

  /** The current position, or null if there is no backlog or the data does not match it exactly. */
  private @Nullable StreamPosition position() {
    if (!parts.stream().exists() || !upstream.isExact()) {
      return null;
    }
    boolean isReplica = parts.engine().isReplica();
    int database = isReplica ? upstream.database() : parts.own().database();
    History history = parts.history();
    return new StreamPosition(
        history.id(), history.offset(), Math.max(0, database), history.offset());
  }

  /** Propagates a DEL, because replicas that resume with a partial resync still have the key. */
  @Override
  public void expired(int database, byte[] key) {
    if (parts.engine().isReplica()) {
      return;
    }
    if (!parts.stream().exists()) {
      parts.stream().create();
    }
    encoder.clear();
    encoder.array(2).bulk(DEL).bulk(key);
    parts.own().write(database, database, encoder.array(), 0, encoder.length());
  }

  @Override
  public void foundNothing() {
    started(null);
  }

  @Override
  public void loaded(@Nullable StreamPosition position) {
    goOnFrom(position);
    started(position);
  }

  private void started(@Nullable StreamPosition position) {
    parts.ranking().start(position, EmptyMasters.keysOf(parts.engine()) == 0);
    parts.participant().restarted(position);
    synced.started();
    claims.start(upstream.fencing().epoch());
  }

  private void goOnFrom(@Nullable StreamPosition position) {
    History history = parts.history();
    if (position == null) {
      if (parts.settings().syncReplicas.value() == 0) {
        parts.stream().free();
        history.adopt(history.id(), 0);
      }
      return;
    }
    if (parts.engine().isReplica()) {
      upstream.restored(position);
      return;
    }
    if (!parts.stream().exists()) {
      parts.stream().create();
    }
    if (position.isExact()) {
      history.goOnFrom(position.id(), position.offset());
    }
    parts.stream().rebase(position.offset());
    parts.replicas().startCountingTime();
    log.info(
        "Loaded data of replication ID {} at offset {}: {}",
        position.id(),
        position.offset(),
        position.isExact()
            ? "replicas can resync partially; the new replication ID is " + history.id()
            : "the offset is an estimate, so replicas need a full sync; the new replication ID is "
                + history.id());
  }
}
