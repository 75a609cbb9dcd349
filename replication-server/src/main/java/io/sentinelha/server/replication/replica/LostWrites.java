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
 * Keeps writes that were acknowledged with our help from being replaced by the data of a master
 * that came back without them: from an old dump, or with nothing but what clients have written
 * since. With sync-replicas we tell a master that we have followed before how far we went with it;
 * one that does not have that says so, and is not followed. Who means it says REPLICAOF once more.
 *
 * @see EmptyMasters where nobody counts on every write
 */
public final class LostWrites {

  /** The option of REPLCONF, and how the master's refusal begins. */
  public static final String OPTION = "history";

  /** The same from a replica that has never followed this master, which succeeds the one before. */
  public static final String INHERITED = "inherited";

  public static final String CODE = "LOSTWRITES";

  private static final Logger log = LoggerFactory.getLogger(LostWrites.class);
  private static final Bytes EVENT = Bytes.of("+master-lost-writes".getBytes(UTF_8));

  private final Engine engine;
  private final ReplicationSettings settings;

  /** Whether the stream of this master has flowed since we were told to follow it. */
  private boolean hasFollowed;

  /** What the master that we were told to follow had when it was promoted; null if unknown. */
  private @Nullable String inherited;

  private boolean refused;

  LostWrites(Engine engine, ReplicationSettings settings) {
    this.engine = engine;
    this.settings = settings;
  }

  /** Whether the last attempt ended because the master lacks writes that we have. */
  boolean hasRefused() {
    return refused;
  }

  /**
   * The next master must have this history up to an offset. It may be restarted before we have
   * reached it for the first time, and come back with less.
   */
  void inherit(History history, long offset) {
    inherited = history.id() + ":" + offset;
  }

  /** REPLICAOF was given, or we are a master. */
  void forget() {
    inherited = null;
    hasFollowed = false;
    refused = false;
  }

  /** The stream flows. */
  void flows() {
    inherited = null;
    hasFollowed = true;
    refused = false;
  }

  /** Tells the master how far we went with it. */
  void tell(Handshake handshake, Standing standing, History history) {
    if (settings.syncReplicas.value() > 0 && hasFollowed && standing.mayGoOn()) {
      handshake.say(false, "REPLCONF", OPTION, history.id() + ":" + history.offset());
    } else if (inherited != null) {
      handshake.say(false, "REPLCONF", INHERITED, inherited);
    }
  }

  /** The master does not have that. */
  void told(String master, History history) {
    if (!refused) {
      log.warn(
          "+master-lost-writes {}: it came back without writes that we have, up to offset {} of {}."
              + " Our data stay; REPLICAOF once more tells to follow it all the same",
          master,
          history.offset(),
          history.id());
      engine.pubSub().publish(EVENT, (master + " " + history.offset()).getBytes(UTF_8));
    }
    refused = true;
  }
}
