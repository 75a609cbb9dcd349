package io.sentinelha.server.replication.replica;

import io.sentinelha.quorum.view.Position;
import io.sentinelha.server.persist.load.SideLoad;
import io.sentinelha.server.replication.master.OwnParts;
import io.sentinelha.server.replication.replica.MasterLinkOwner.Loss;
import io.sentinelha.server.replication.replica.ReplicaOf.Master;
import io.sentinelha.server.replication.wire.IncomingDump;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements REPLICATION FETCH: the replica to be promoted copies the writes it lacks from another
 * fenced replica that is ahead but ineligible. The fence stays in place, so the old master gets no
 * acknowledgement from this replica.
 */
public final class Fetch implements MasterLinkOwner {

  /** The REPLCONF option that sends the epoch to the source replica. */
  public static final String OPTION = "fenced";

  /** A short handshake timeout, because the leader is waiting and may have another candidate. */
  private static final long GREETING_MILLIS = 5000;

  private static final Logger log = LoggerFactory.getLogger(Fetch.class);

  private final Upstream upstream;
  private final Connector connector;
  private final OwnParts parts;
  private final Standing standing;
  private @Nullable MasterLink link;
  private String source = "";
  private long epoch;
  private Position wanted = new Position("", 0);

  /** The epoch of the last failed attempt. */
  private long failedIn;

  private String failure = "";

  Fetch(Upstream upstream, Connector connector, OwnParts parts, Standing standing) {
    this.upstream = upstream;
    this.connector = connector;
    this.parts = parts;
    this.standing = standing;
  }

  /** Returns the reason why a fetch is impossible in this epoch, or null. */
  @Nullable String obstacle(long asked, boolean mayCopyAll) {
    if (failedIn == asked) {
      return failure;
    }
    return mayCopyAll || (standing.mayGoOn() && upstream.isExact())
        ? null
        : "this replica does not know its exact replication offset";
  }

  /**
   * Starts the fetch unless it is running or complete. The leader repeats the command until then.
   *
   * @param history the replication ID that the source's data must have; empty if the source checks
   *     instead that it has all of this server's data
   */
  void begin(long asked, Master from, long offset, String history) {
    String name = from.host() + ":" + from.port();
    if (!name.equals(source)) {
      end();
    }
    source = name;
    epoch = asked;
    wanted = new Position(history, offset);
    if (link == null && !isDone()) {
      upstream.dropMaster();
      log.info("fetching offsets {} to {} from {}", parts.history().offset(), offset, source);
      link = connector.dial(from, this, false);
    }
  }

  private boolean isDone() {
    return isWanted(parts.participant().position());
  }

  private boolean isWanted(Position data) {
    return wanted.history().isEmpty() ? data.offset() >= wanted.offset() : data.covers(wanted);
  }

  @Nullable MasterLink link() {
    return link;
  }

  /** Checks for completion and timeouts. Runs every 100 ms. */
  void tick() {
    MasterLink current = link;
    if (current != null && isDone()) {
      log.info("fetched all that {} has, up to offset {}", source, parts.history().offset());
      end();
    } else if (current != null) {
      boolean greets =
          current.stage() == LinkStage.CONNECTING || current.stage() == LinkStage.HANDSHAKE;
      current.tick(greets ? GREETING_MILLIS : Retries.SECOND * parts.settings().timeout.value());
    }
  }

  void everySecond() {
    MasterLink current = link;
    if (current != null) {
      current.everySecond();
    }
  }

  void end() {
    MasterLink current = link;
    if (current != null) {
      current.end();
    }
  }

  @Override
  public void introduce(Handshake handshake) {
    connector.introduce(handshake);
    handshake.say(true, "REPLCONF", OPTION, Long.toString(epoch));
  }

  @Override
  public SideLoad load(IncomingDump payload, SideLoad.Listener listener) {
    return upstream.load(payload, listener);
  }

  @Override
  public @Nullable String install(MasterLink from, SideLoad load) {
    // A managed source does not check this server's data, and may have lost its own since its
    // promise.
    boolean unchecked =
        parts.participant().isManaged()
            && !new Position(from.dumpId(), from.dumpOffset()).covers(wanted);
    return unchecked
        ? "the source does not have the data that the leader named"
        : upstream.install(from, load);
  }

  @Override
  public int goOn(@Nullable String id) {
    return upstream.goOn(id);
  }

  @Override
  public long acknowledgeable() {
    return parts.history().offset(); // No client reply depends on this ACK.
  }

  @Override
  public void toldTerm(String term) {
    if (!parts.participant().isManaged()) {
      parts.ranking().follow(term);
    }
  }

  @Override
  public void up(MasterLink from) {
    standing.flows(from);
  }

  @Override
  public void lost(MasterLink from, Loss loss, String why) {
    link = null;
    if (from.isUp()) {
      standing.stopped(from, loss != Loss.UNUSABLE && loss != Loss.REFUSED);
    }
    Refusal refusal = from.refusal();
    if (refusal != null) {
      upstream.missedCommand().refused(refusal, source);
    }
    if (loss != Loss.ENDED && !isDone()) {
      failedIn = epoch;
      failure = "fetching from " + source + " failed: " + Handshake.shown(why);
      log.warn("{}", failure);
    }
  }
}
