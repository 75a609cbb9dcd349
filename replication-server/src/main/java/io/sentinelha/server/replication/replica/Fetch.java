package io.sentinelha.server.replication.replica;

import io.sentinelha.server.persist.load.SideLoad;
import io.sentinelha.server.replication.master.OwnParts;
import io.sentinelha.server.replication.replica.MasterLinkOwner.Loss;
import io.sentinelha.server.replication.replica.ReplicaOf.Master;
import io.sentinelha.server.replication.wire.IncomingDump;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the end of the stream from another fenced replica, which has more of it and may not be
 * promoted. Our fence stays up meanwhile, so the old master gets no confirmation from here.
 *
 * @see "docs/server.md, Fences"
 */
public final class Fetch implements MasterLinkOwner {

  /** The option of REPLCONF by which the other replica is told the epoch. */
  public static final String OPTION = "fenced";

  /** The leader waits meanwhile, and may have another replica to try. */
  private static final long GREETING_MILLIS = 5000;

  private static final Logger log = LoggerFactory.getLogger(Fetch.class);

  private final Upstream upstream;
  private final Connector connector;
  private final OwnParts parts;
  private final Standing standing;
  private @Nullable MasterLink link;
  private String source = "";
  private long wanted;

  /** The epoch in which an attempt has failed, and why. */
  private long failedIn;

  private String failure = "";

  Fetch(Upstream upstream, Connector connector, OwnParts parts, Standing standing) {
    this.upstream = upstream;
    this.connector = connector;
    this.parts = parts;
    this.standing = standing;
  }

  /** Why nothing can be fetched in the epoch of our fence; null if it can. */
  @Nullable String obstacle() {
    if (failedIn == upstream.fencing().epoch()) {
      return failure;
    }
    return standing.mayGoOn() && upstream.isExact()
        ? null
        : "this replica does not know exactly where its data end";
  }

  /** Begins unless it is under way: the order is repeated until it is done. */
  void begin(Master from, long offset) {
    String name = from.host() + ":" + from.port();
    if (!name.equals(source)) {
      end();
    }
    source = name;
    wanted = offset;
    if (link == null && parts.history().offset() < wanted) {
      log.info("fetching offsets {} to {} from {}", parts.history().offset(), wanted, source);
      link = connector.dial(from, this, false);
    }
  }

  @Nullable MasterLink link() {
    return link;
  }

  /** Every now and then. */
  void tick() {
    MasterLink current = link;
    if (current != null && parts.history().offset() >= wanted) {
      log.info("fetched all that {} has, up to offset {}", source, parts.history().offset());
      end();
    } else if (current != null) {
      boolean greets =
          current.stage() == LinkStage.CONNECTING || current.stage() == LinkStage.HANDSHAKE;
      current.tick(greets ? GREETING_MILLIS : Retries.SECOND * parts.settings().timeout.value());
    }
  }

  /** Once a second. */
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
    handshake.say(true, "REPLCONF", OPTION, Long.toString(upstream.fencing().epoch()));
  }

  @Override
  public SideLoad load(IncomingDump payload, SideLoad.Listener listener) {
    return upstream.load(payload, listener);
  }

  @Override
  public @Nullable String install(MasterLink from, SideLoad load) {
    return upstream.install(from, load);
  }

  @Override
  public int goOn(@Nullable String id) {
    return upstream.goOn(id);
  }

  @Override
  public long acknowledgeable() {
    return parts.history().offset(); // No reply rests on it.
  }

  @Override
  public void toldTerm(String term) {
    parts.ranking().follow(term);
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
    if (loss != Loss.ENDED && parts.history().offset() < wanted) {
      failedIn = upstream.fencing().epoch();
      failure = "fetching from " + source + " failed: " + Handshake.shown(why);
      log.warn("{}", failure);
    }
  }
}
