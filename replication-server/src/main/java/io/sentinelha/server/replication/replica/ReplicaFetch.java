package io.sentinelha.server.replication.replica;

import io.sentinelha.quorum.view.Position;
import io.sentinelha.server.persist.load.FullSyncLoad;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.replica.MasterLinkOwner.CloseReason;
import io.sentinelha.server.replication.stream.ReplicaOfSetting.Master;
import io.sentinelha.server.replication.wire.IncomingRdb;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements REPLICATION FETCH: the replica to be promoted copies the writes it lacks from another
 * fenced replica that is ahead but ineligible. The fence stays in place, so the old master gets no
 * acknowledgement from this replica.
 */
public final class ReplicaFetch implements MasterLinkOwner {

  /** The REPLCONF option that sends the epoch to the source replica. */
  public static final String OPTION = "fenced";

  /** A short handshake timeout, because the leader is waiting and may have another candidate. */
  private static final long HANDSHAKE_TIMEOUT_MILLIS = 5000;

  private static final Logger log = LoggerFactory.getLogger(ReplicaFetch.class);

  private final MasterLinkManager links;
  private final MasterConnector connector;
  private final ReplicationContext parts;
  private final PsyncState psyncState;
  private @Nullable MasterLink link;
  private String source = "";
  private long epoch;
  private Position wanted = new Position("", 0);

  /** What was wanted when the link began. The stream supplies what a later term adds to that. */
  private Position wantedInSnapshot = wanted;

  /** The epoch of the last failed attempt. */
  private long failedIn;

  private String failure = "";

  ReplicaFetch(
      MasterLinkManager links,
      MasterConnector connector,
      ReplicationContext parts,
      PsyncState psyncState) {
    this.links = links;
    this.connector = connector;
    this.parts = parts;
    this.psyncState = psyncState;
  }

  /** Returns the reason why a fetch is impossible in this epoch, or null. */
  @Nullable String refusalReason(long asked, boolean mayCopyAll) {
    if (failedIn == asked) {
      return failure;
    }
    return mayCopyAll || (psyncState.canResume() && psyncState.isExact())
        ? null
        : "this replica does not know its exact replication offset";
  }

  /**
   * Starts the fetch unless it is running or complete. The leader repeats the command until then,
   * and so does the leader of a later term.
   *
   * @param history the replication ID that the source's data must have; empty if the source checks
   *     instead that it has all of this server's data
   */
  void begin(long asked, Master from, long offset, String history) {
    String name = from.host() + ":" + from.port();
    // The source would refuse a handshake of an earlier epoch.
    if (!name.equals(source)
        || !history.equals(wanted.history())
        || (asked != epoch && isInHandshake())) {
      end();
    }
    source = name;
    epoch = asked;
    wanted = new Position(history, offset);
    if (link == null && !isDone()) {
      links.closeMasterLink();
      log.info("fetching offsets {} to {} from {}", parts.history().offset(), offset, source);
      wantedInSnapshot = wanted;
      link = connector.dial(from, this, false);
    }
  }

  private boolean isInHandshake() {
    return link != null
        && (link.stage() == MasterLinkStage.CONNECTING
            || link.stage() == MasterLinkStage.HANDSHAKE);
  }

  private boolean isDone() {
    Position data = parts.participant().position();
    return wanted.history().isEmpty() ? data.offset() >= wanted.offset() : data.covers(wanted);
  }

  @Nullable MasterLink link() {
    return link;
  }

  /** Checks for completion and timeouts. Runs every 100 ms. */
  void tick() {
    if (link != null && isDone()) {
      log.info("fetched all that {} has, up to offset {}", source, parts.history().offset());
      end();
    } else if (link != null) {
      link.tick(
          isInHandshake()
              ? HANDSHAKE_TIMEOUT_MILLIS
              : MasterReconnectBackoff.SECOND * parts.settings().timeout.value());
    }
  }

  void everySecond() {
    if (link != null) {
      link.everySecond();
    }
  }

  void end() {
    if (link != null) {
      link.end();
    }
  }

  @Override
  public void introduce(ReplicationHandshake handshake) {
    connector.introduce(handshake);
    handshake.send(true, "REPLCONF", OPTION, Long.toString(epoch));
  }

  @Override
  public FullSyncLoad load(IncomingRdb payload, FullSyncLoad.Listener listener) {
    return links.load(payload, listener);
  }

  @Override
  public @Nullable String install(MasterLink from, FullSyncLoad load) {
    // A managed source does not check this server's data, and may have lost its own since its
    // promise.
    boolean unchecked =
        parts.participant().isManaged()
            && !new Position(from.snapshotId(), from.snapshotOffset()).covers(wantedInSnapshot);
    return unchecked
        ? "the source does not have the data that the leader named"
        : links.install(from, load);
  }

  @Override
  public int resume(@Nullable String id) {
    return links.resume(id);
  }

  @Override
  public long acknowledgeable() {
    return parts.history().offset(); // No client reply depends on this ACK.
  }

  @Override
  public void onTermAnnounced(String term) {
    if (!parts.participant().isManaged()) {
      parts.ranking().adoptTerm(term);
    }
  }

  @Override
  public void onLinkUp(MasterLink from) {
    psyncState.onLinkUp(from);
  }

  @Override
  public void onLinkClosed(MasterLink from, CloseReason loss, String why) {
    link = null;
    if (from.isUp()) {
      psyncState.onLinkDown(from, loss);
    }
    FailedMasterCommand refusal = from.refusal();
    if (refusal != null) {
      psyncState.missedCommand().onFailure(refusal, source);
    }
    if (loss != CloseReason.CLOSED_LOCALLY && !isDone()) {
      failedIn = epoch;
      failure = "fetching from " + source + " failed: " + ReplicationHandshake.printable(why);
      log.warn("{}", failure);
    }
  }
}
