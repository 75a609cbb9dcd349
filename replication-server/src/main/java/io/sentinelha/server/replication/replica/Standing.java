package io.sentinelha.server.replication.replica;

import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.persist.file.StreamPosition;
import io.sentinelha.server.replication.master.OwnParts;
import io.sentinelha.server.replication.stream.History;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the data of a replica stand in the history of its master, and whether the master can be
 * asked to go on from there.
 */
final class Standing {

  private static final Logger log = LoggerFactory.getLogger(Standing.class);

  private final OwnParts parts;
  private final Engine engine;
  private boolean mayGoOn;

  /** Whether the offset is only about where the data are, as after a torn append-only file. */
  private boolean isRough;

  /** That the stream is in at this place. */
  private int database;

  Standing(OwnParts parts, Engine engine) {
    this.parts = parts;
    this.engine = engine;
  }

  /** Whether there is anything to go on from. */
  boolean mayGoOn() {
    return mayGoOn;
  }

  /** The history that a master is asked to go on with; {@code ?} asks for all data. */
  String id() {
    return mayGoOn ? parts.history().id() : "?";
  }

  boolean isRough() {
    return isRough;
  }

  int database() {
    return database;
  }

  /** Data were loaded at the start that belong to this history. */
  void restored(StreamPosition position) {
    begin(position.id(), position.offset());
    mayGoOn = position.isExact();
    isRough = !position.isExact();
    database = Math.min(position.database(), engine.databases().size() - 1);
  }

  /** The data are those of another server now. */
  void begin(String id, long offset) {
    isRough = false;
    parts.stream().free();
    parts.history().adopt(id, offset);
    parts.stream().create();
  }

  /** What we wrote as a master is our history: whoever goes on from it lets us go on, too. */
  void wasMaster() {
    if (!parts.stream().exists()) {
      parts.stream().create();
    }
    mayGoOn = true;
    database = 0;
    log.info(
        "Before turning into a replica, using my own master parameters to synthesize a cached"
            + " master: I may be able to synchronize with the new master with just a partial"
            + " transfer.");
  }

  /**
   * The master goes on from here.
   *
   * @param id of the history from here on, if it names it
   */
  void goesOn(@Nullable String id) {
    if (id != null && !id.equalsIgnoreCase(parts.history().id())) {
      parts.history().shift(id);
      log.info("Master replication ID changed to {}", id);
      parts.replicas().disconnectAll();
    }
    if (!parts.stream().exists()) {
      parts.stream().create();
    }
    log.info("Successful partial resynchronization with master.");
  }

  /** The stream flows. */
  void flows(MasterLink from) {
    mayGoOn = !from.isOld();
  }

  /** The stream has ended. */
  void stopped(MasterLink from, boolean usable) {
    database = from.database();
    mayGoOn = mayGoOn && usable;
  }

  /**
   * We are a master from here on; the history goes on under a new id.
   *
   * @param isKnown whether our data are what others have at the same place
   */
  void becomesMaster(boolean isKnown) {
    mayGoOn = false;
    isRough = false;
    History history = parts.history();
    if (!isKnown) {
      history.renew(engine.newId());
      return;
    }
    history.shift(engine.newId());
    log.info(
        "Setting secondary replication ID to {}, valid up to offset: {}. New replication ID is {}",
        history.previousId(),
        history.secondOffset(),
        history.id());
  }
}
