package io.sentinelha.server.replication.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.resp.Bytes;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.replication.rank.Ranking;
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

  /** From any: its history, offset and rank. Only a master that has confirmed nothing yet minds. */
  public static final String HOLDS = "holds";

  public static final String CODE = "LOSTWRITES";

  private static final Logger log = LoggerFactory.getLogger(LostWrites.class);
  private static final Bytes EVENT = Bytes.of("+master-lost-writes".getBytes(UTF_8));

  private final Engine engine;
  private final ReplicationSettings settings;
  private final Ranking ranking;

  /** Whether the stream of this master has flowed since we were told to follow it. */
  private boolean hasFollowed;

  /** What the master that we were told to follow had when it was promoted; null if unknown. */
  private @Nullable String inherited;

  /** Whether all our data came from a master; what we wrote ourselves may be unconfirmed. */
  private boolean isCopy;

  private boolean refused;

  LostWrites(Engine engine, ReplicationSettings settings, Ranking ranking) {
    this.ranking = ranking;
    this.engine = engine;
    this.settings = settings;
  }

  /** Whether the last attempt ended because the master lacks writes that we have. */
  boolean hasRefused() {
    return refused;
  }

  /**
   * We were a master, and are told to follow another. That one may be restarted before we have
   * reached it for the first time, and come back with less than we had confirmed.
   */
  void demoted(History history, long confirmed) {
    forget();
    inherit(history, confirmed);
  }

  /**
   * We are a replica, and are told to follow another master. Whoever fenced us has promoted nobody
   * who has less.
   */
  void redirected(History history, boolean wasFenced) {
    if (!wasFenced) {
      inherited = null;
    } else if (isCopy) {
      inherit(history, history.offset());
    }
    hasFollowed = false;
    refused = false;
  }

  private void inherit(History history, long offset) {
    inherited = offset > 0 ? history.id() + ":" + offset : null;
  }

  /** Somebody insists on the master that was refused. */
  void letGo() {
    forget();
    ranking.giveUp();
  }

  /** We are a master. */
  void forget() {
    inherited = null;
    hasFollowed = false;
    isCopy = false;
    refused = false;
  }

  /** The stream flows. */
  void flows() {
    forget();
    hasFollowed = true;
    isCopy = true;
  }

  /** Tells the master what it must have. */
  void tell(Handshake handshake, Standing standing, History history) {
    boolean isOn = settings.syncReplicas.value() > 0;
    String all = history.id() + ":" + history.offset();
    if (isOn && hasFollowed && standing.mayGoOn()) {
      handshake.say(false, "REPLCONF", OPTION, all);
    } else if (inherited != null) {
      handshake.say(false, "REPLCONF", INHERITED, inherited);
    }
    Rank rank = ranking.rank();
    if (isOn && rank != null && !rank.equals(Rank.NONE) && EmptyMasters.keysOf(engine) > 0) {
      handshake.say(false, "REPLCONF", HOLDS, all + ":" + rank);
    }
  }

  /** The master has nothing against that, though its stream was not asked for. */
  void accepted() {
    refused = false;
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
