package io.sentinelha.server.replication.view;

import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.RankHistory.Entry;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.View;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.observe.InfoText;
import io.sentinelha.server.persist.AofDurability;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.persist.file.SavedReplicationPosition;
import io.sentinelha.server.replication.rank.RankTracker;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This server's participant in the lossless failover protocol: holds its {@link ServerState}, and
 * writes each new state to disk before it takes effect. A server is <em>managed</em> from its first
 * promise or view on. Until then {@link RankTracker} keeps its rank, and any replica confirms its
 * writes.
 */
public final class LosslessParticipant {

  private static final Logger log = LoggerFactory.getLogger(LosslessParticipant.class);
  private static final int ID_LENGTH = 12;

  private final DataEngine engine;
  private final Persistence persistence;
  private final AofDurability aof;
  private final ReplicationHistory history;
  private final RankTracker ranking;
  private final ReplicationSettings settings;
  private final MemberSettings memberSettings;

  private final AcknowledgedFile acknowledged = new AcknowledgedFile();

  /** The position whose rank {@link #acknowledged} has. */
  private @Nullable SavedReplicationPosition recorded;

  private ServerState state;
  private String savedDurability = AofDurability.VOLATILE;
  private boolean savedSyncReads;
  private boolean isSaved = true;
  private boolean saveFails;
  private boolean isStarted;

  public LosslessParticipant(
      DataEngine engine,
      Persistence persistence,
      ReplicationHistory history,
      RankTracker ranking,
      ReplicationSettings settings) {
    this.settings = settings;
    this.engine = engine;
    this.persistence = persistence;
    this.aof = persistence.aof();
    this.history = history;
    this.ranking = ranking;
    this.state = newMember();
    this.memberSettings = new MemberSettings(engine, settings);
    history.beforeChange(this::continueAt);
    settings.syncReads.onChange(this::saveSyncReads);
  }

  private ServerState newMember() {
    return ServerState.initial(engine.newId().substring(0, ID_LENGTH));
  }

  public ServerState state() {
    return state;
  }

  public boolean isManaged() {
    return state.isManaged();
  }

  /** Whether this server confirms nothing unless it leads a term. */
  public boolean needsTerm() {
    return state.needsTerm(settings.requiresTerm.value());
  }

  public Position position() {
    return new Position(history.id(), history.offset());
  }

  /** Reads {@code replication.view}, before the data is loaded. */
  public void open() {
    ViewFile.read(persistence.directory())
        .ifPresent(file -> {
          Rank acked = AcknowledgedFile.read(persistence.directory(), file.state().id());
          state = file.state().acknowledged(acked);
          savedDurability = file.durability();
          savedSyncReads = file.syncReads();
        });
    if (isManaged()) {
      memberSettings.restore(state, savedSyncReads);
    }
  }

  /** Applies a restart once the data is loaded. The position is null if the files record none. */
  public void restarted(@Nullable SavedReplicationPosition loaded) {
    if (isManaged()) {
      restartMember(loaded);
    }
    isStarted = true;
  }

  private void restartMember(@Nullable SavedReplicationPosition loaded) {
    memberSettings.requireTerm(true);
    Position end = loaded == null ? position() : new Position(loaded.id(), loaded.certainOffset());
    boolean intact = loaded != null && aof.survivedRestart(savedDurability);
    state = ViewFile.withFormat1Rank(state, end).restart(end, intact);
    if (!state.witness()) {
      log.warn(
          "This server may have lost acknowledged writes while it was down: its files have rank {},"
              + " and it had reached {} or more. It counts toward a failover's quorum again when it"
              + " has caught up with a master",
          state.rankAt(end),
          state.reached());
    }
    if (engine.isReplica() && (loaded == null || !loaded.isExact())) {
      history.renew(engine.newId()); // An estimated offset must not pass for an exact position.
    }
    state = state.continueAt(end, position());
    // Before the append-only file names the new position, which would have no rank after a crash.
    isSaved = write(state, savedDurability);
  }

  /** The state against which a promise is checked. A first promise builds on the rank and fence. */
  public ServerState beforePromise(long fencedIn) {
    Rank rank = Objects.requireNonNullElse(ranking.rank(), Rank.NONE);
    return state.beforePromise(fencedIn, new Entry(position(), rank, ranking.isInTerm()));
  }

  /** Writes a state to disk and adopts it. Returns false, with nothing changed, if that fails. */
  public boolean save(ServerState next) {
    // An append-only file that was just turned on counts when its first rewrite has finished.
    boolean notYet = isVolatile() && !aof.catchUp(history.offset());
    String durability = notYet ? AofDurability.VOLATILE : aof.durability();
    try {
      aof.markPosition(!durability.equals(savedDurability));
    } catch (IOException e) {
      logFailure(e);
      return false;
    }
    if (!write(next, durability)) {
      return false;
    }
    boolean joins = !isManaged();
    isSaved = true;
    state = next;
    if (joins && isManaged()) {
      ranking.await(List.of());
      ranking.reset();
      memberSettings.restore(state, false);
      memberSettings.requireTerm(true);
    }
    return true;
  }

  private boolean write(ServerState next, String durability) {
    boolean syncReads = settings.syncReads.value();
    try {
      new ViewFile(next, durability, syncReads).write(persistence.directory());
    } catch (IOException e) {
      logFailure(e);
      return false;
    }
    saveFails = false;
    savedDurability = durability;
    savedSyncReads = syncReads;
    return true;
  }

  private void logFailure(IOException cause) {
    if (!saveFails) {
      log.error(
          "replication.view cannot be written in {}: {}. Until it can, this server makes no"
              + " promise and confirms no write in a new term",
          persistence.directory(),
          cause.toString());
    }
    saveFails = true;
  }

  /** Adopts a state even if it cannot be saved, which is safe if it claims less than before. */
  private void adopt(ServerState next) {
    isSaved = save(next);
    state = next;
  }

  private boolean isVolatile() {
    return savedDurability.equals(AofDurability.VOLATILE);
  }

  /** Saves the rank of the next position before any data file can name that position. */
  private void continueAt(Position next) {
    ServerState continued = state.continueAt(position(), next);
    if (isStarted && !continued.equals(state)) {
      adopt(continued);
    }
  }

  private void saveSyncReads() {
    if (isManaged() && settings.syncReads.value() != savedSyncReads) {
      isSaved &= write(state, savedDurability);
    }
  }

  /** Stores a master's view, unless this repeats it. Returns false if it cannot be saved. */
  public boolean storeView(View view, long linkedAt) {
    ServerState next = state.follow(view, linkedAt, position());
    boolean isKnown =
        state.witness() && state.view().equals(next.view()) && state.ranks().equals(next.ranks());
    return isKnown || save(next);
  }

  public void stepDown() {
    state = state.stepDown();
  }

  /** Takes this server out of its group on an operator's request, as if it had lost its disk. */
  public void leave() {
    if (isManaged()) {
      log.warn("This server leaves its lossless group, and forgets its promise and its rank");
      adopt(newMember());
      memberSettings.requireTerm(false);
      close(); // The directory may change now.
    }
  }

  public void close() {
    acknowledged.close();
    recorded = null;
  }

  /** Whether the data up to this offset would survive the kind of restart that the file names. */
  public boolean isDurable(long offset) {
    if (!aof.catchUp(offset)) {
      return isSaved && isVolatile();
    }
    return ((isSaved && savedDurability.equals(aof.durability())) || save(state))
        && recordEndOfFile();
  }

  /** Records how far the append-only file reaches. Returns false if that fails. */
  private boolean recordEndOfFile() {
    SavedReplicationPosition end = aof.writtenPosition();
    if (end == null || end.equals(recorded) || isVolatile()) {
      return true;
    }
    Rank rank = state.rankAt(new Position(end.id(), end.offset()));
    if (!acknowledged.write(persistence.directory(), state.id(), rank)) {
      return false;
    }
    recorded = end;
    return true;
  }

  /** Called once a second, so that the last writes of a burst need no further one to be synced. */
  public void syncAcknowledged() {
    if (savedDurability.equals(AofDurability.SURVIVES_REBOOT)) {
      acknowledged.sync(aof.syncHelper());
    }
  }

  /** The fields of INFO replication. */
  public void info(InfoText line) {
    line.accept("replication_member", state.id());
    line.accept("replication_durability", aof.durability().split(":", 2)[0]);
    if (isManaged()) {
      Report report = state.report(position());
      line.accept("replication_rank", report.rank());
      line.accept("replication_promised", state.promised());
      state.view().ifPresent(view -> line.accept("replication_view", view));
      line.accept("replication_witness", report.witness() ? 1 : 0);
      line.accept("replication_leading", state.leading() ? 1 : 0);
    } else if (needsTerm()) {
      line.accept("replication_awaits_term", 1);
    }
  }
}
