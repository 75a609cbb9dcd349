package io.sentinelha.server.replication.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Bytes;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.replication.stream.History;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps data from being replaced by nothing: a master that died and came back without its data has
 * none, and a history that nobody knows. Who means it says REPLICAOF once more.
 *
 * @see "docs/server.md, An empty master"
 */
public final class EmptyMasters {

  private static final Logger log = LoggerFactory.getLogger(EmptyMasters.class);
  private static final Bytes EVENT = Bytes.of("+refused-empty-master".getBytes(UTF_8));

  private final Engine engine;
  private final ReplicationSettings settings;
  private boolean refused;
  private boolean allowed;
  private long count;

  EmptyMasters(Engine engine, ReplicationSettings settings) {
    this.engine = engine;
    this.settings = settings;
  }

  public static long keysOf(Engine engine) {
    return engine.databases().stream().mapToLong(db -> db.keys().size()).sum();
  }

  /** Whether the last attempt ended with a refusal. */
  boolean hasRefused() {
    return refused;
  }

  /** Refusals since the start. */
  long count() {
    return count;
  }

  /** REPLICAOF was given: by hand and after a refusal, that means that the data may go. */
  void ordered(boolean byHand) {
    allowed = refused && byHand;
    refused = false;
  }

  /** A master was followed, or none is. */
  void forget() {
    allowed = false;
    refused = false;
  }

  /**
   * Why our data stay, though the master has none.
   *
   * @param history that our data belong to
   * @return null if they may go
   */
  @Nullable String refusal(MasterLink from, History history, String master) {
    boolean isOurs =
        from.dumpId().equalsIgnoreCase(history.id()) && from.dumpOffset() >= history.offset();
    long keys = keysOf(engine);
    if (!settings.refuseEmptyMaster.value() || keys == 0 || allowed || isOurs) {
      return null;
    }
    count++;
    refused = true;
    log.warn("+refused-empty-master {}: it has no data, we have {} keys", master, keys);
    engine.pubSub().publish(EVENT, (master + " " + keys).getBytes(UTF_8));
    return "the master has no data, and its history is none that we know: our data stay."
        + " REPLICAOF once more tells to follow it all the same";
  }
}
