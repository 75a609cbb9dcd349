package io.sentinelha.server.replication.view;

import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.observe.InfoText;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.persist.file.SavedReplicationPosition;
import io.sentinelha.server.replication.rank.RankTracker;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
  private final ReplicationHistory history;
  private final RankTracker ranking;
  private final ReplicationSettings settings;

  private ServerState state;
  private String savedDurability = Persistence.VOLATILE;
  private boolean isSaved = true;
  private boolean saveFails;

  public LosslessParticipant(
      DataEngine engine,
      Persistence persistence,
      ReplicationHistory history,
      RankTracker ranking,
      ReplicationSettings settings) {
    this.settings = settings;
    this.engine = engine;
    this.persistence = persistence;
    this.history = history;
    this.ranking = ranking;
    this.state = newMember();
    history.beforeChange(this::leaveHistory);
  }

  private ServerState newMember() {
    return ServerState.initial(engine.newId().substring(0, ID_LENGTH));
  }

  public ServerState state() {
    return state;
  }

  public boolean isManaged() {
    return !state.promised().equals(Term.NONE);
  }

  public Position position() {
    return new Position(history.id(), history.offset());
  }

  /** Reads {@code replication.view}, before the data is loaded. */
  public void open() {
    ViewFile.read(persistence.directory())
        .ifPresent(
            file -> {
              state = file.state();
              savedDurability = file.durability();
            });
    if (isManaged()) {
      requireSyncReplicas(); // A master without it would acknowledge writes alone.
    }
  }

  /** Applies a restart once the data is loaded. The position is null if the files record none. */
  public void restarted(@Nullable SavedReplicationPosition loaded) {
    if (!isManaged()) {
      return;
    }
    Position end = loaded == null ? position() : new Position(loaded.id(), loaded.certainOffset());
    ServerState next =
        state.restart(end, loaded != null && persistence.survivedRestart(savedDurability));
    if (!next.witness()) {
      log.warn(
          "This server may have lost acknowledged writes while it was down. It counts toward a"
              + " failover's quorum again when it has caught up with a master");
    }
    boolean canResume = loaded != null && loaded.isExact() && engine.isReplica();
    adopt(canResume ? next : next.leaveHistory(end));
    if (!canResume && engine.isReplica()) {
      history.renew(engine.newId()); // An estimated offset must not pass for an exact position.
    }
  }

  /** The state against which a promise is checked. A first promise builds on the rank and fence. */
  public ServerState beforePromise(long fencedIn) {
    if (isManaged()) {
      return state;
    }
    Rank rank = Objects.requireNonNullElse(ranking.rank(), Rank.NONE);
    Term floor = new Term(Math.max(fencedIn, rank.term().epoch()), 0);
    String growsIn = ranking.isInTerm() ? history.id() : "";
    boolean witness = !rank.equals(Rank.NONE);
    return new ServerState(state.id(), floor, Optional.empty(), rank, growsIn, witness, false);
  }

  /** Writes a state to disk and adopts it. Returns false, with nothing changed, if that fails. */
  public boolean save(ServerState next) {
    // An append-only file that was just turned on counts when its first rewrite has finished.
    boolean notYet = isVolatile() && !persistence.catchUp(history.offset());
    String durability = notYet ? Persistence.VOLATILE : persistence.durability();
    try {
      persistence.markPosition(!durability.equals(savedDurability));
      new ViewFile(next, durability).write(persistence.directory());
    } catch (IOException e) {
      if (!saveFails) {
        log.error(
            "replication.view cannot be written in {}: {}. Until it can, this server makes no"
                + " promise and confirms no write in a new term",
            persistence.directory(),
            e.toString());
      }
      saveFails = true;
      return false;
    }
    boolean joins = !isManaged();
    saveFails = false;
    isSaved = true;
    savedDurability = durability;
    state = next;
    if (joins && isManaged()) {
      ranking.await(List.of());
      ranking.reset();
      requireSyncReplicas();
    }
    return true;
  }

  /** Adopts a state even if it cannot be saved, which is safe if it claims less than before. */
  private void adopt(ServerState next) {
    isSaved = save(next);
    state = next;
  }

  private boolean isVolatile() {
    return savedDurability.equals(Persistence.VOLATILE);
  }

  private void requireSyncReplicas() {
    if (settings.syncReplicas.value() == 0) {
      int k = state.view().map(view -> view.newestSet().syncReplicas()).orElse(1);
      log.warn("This server belongs to a lossless group, so sync-replicas is set to {}", k);
      try {
        engine.settings().change(Map.of(settings.syncReplicas.name(), Integer.toString(k)));
      } catch (Settings.RefusedException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Saved only so that the rank survives an intact restart, which needs an append-only file. */
  private void leaveHistory() {
    if (state.history().equals(history.id())) {
      state = state.leaveHistory(position());
      isSaved = isVolatile() ? isSaved : save(state);
    }
  }

  /** Stores a master's view, unless this repeats it. Returns false if it cannot be saved. */
  public boolean storeView(View view) {
    boolean isKnown =
        state.witness()
            && state.view().equals(Optional.of(view))
            && state.history().equals(history.id());
    return isKnown || save(state.follow(view, position()));
  }

  public void stepDown() {
    state = state.stepDown();
  }

  /** Takes this server out of its group on an operator's request, as if it had lost its disk. */
  public void leave() {
    if (isManaged()) {
      log.warn("This server leaves its lossless group, and forgets its promise and its rank");
      adopt(newMember());
    }
  }

  /** Whether the data up to this offset would survive the kind of restart that the file names. */
  public boolean isDurable(long offset) {
    if (!persistence.catchUp(offset)) {
      return isSaved && isVolatile();
    }
    return (isSaved && savedDurability.equals(persistence.durability())) || save(state);
  }

  /** The fields of INFO replication. */
  public void info(InfoText line) {
    line.accept("replication_member", state.id());
    line.accept("replication_durability", persistence.durability().split(":", 2)[0]);
    if (isManaged()) {
      line.accept("replication_rank", state.rankAt(position()));
      line.accept("replication_promised", state.promised());
      state.view().ifPresent(view -> line.accept("replication_view", view));
      line.accept("replication_witness", state.witness() ? 1 : 0);
      line.accept("replication_leading", state.leading() ? 1 : 0);
    }
  }
}
