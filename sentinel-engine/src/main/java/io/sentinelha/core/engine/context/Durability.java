package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.EngineTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Ensures that state is on disk before it is announced. Each change gets a version, and effects can
 * be deferred until that version is saved. The engine never blocks: changes made during a save are
 * batched into the next one.
 */
public final class Durability {

  private static final long RETRY_MILLIS = 1_000;

  /** A low-priority save waits this many times the duration of the last save. */
  private static final long IDLE_FACTOR = 4;

  private static final long MAX_SAVE_MILLIS = 250;

  /**
   * Effects that wait for a version.
   *
   * @param ifSaved emitted when the version is saved
   * @param ifFailed emitted instead if the save fails; empty to wait for a later save
   */
  private record DeferredEffects(long version, List<Effect> ifSaved, List<Effect> ifFailed) {}

  private final List<DeferredEffects> deferred = new ArrayList<>();
  private final Map<Long, DurableState> unsaved = new LinkedHashMap<>();
  private DurableState saved;
  private Map<String, DurableState.Primary> savedByName;
  private long version;
  private long savedVersion;
  private long retryAt = EngineTime.NEVER;
  private boolean changed;
  private boolean isRequested;

  // Low-priority saves leave the disk free for those that votes and replies wait for.
  private boolean urgent;
  private long requestedAt;
  private long saveMillis;
  private long idleUntil = EngineTime.NEVER;

  Durability(DurableState loaded) {
    this.saved = loaded;
    this.savedByName = byName(loaded);
  }

  private static Map<String, DurableState.Primary> byName(DurableState state) {
    Map<String, DurableState.Primary> map = new HashMap<>();
    state.primaries().forEach(p -> map.put(p.name(), p));
    return map;
  }

  /** The state that is on disk. */
  public DurableState saved() {
    return saved;
  }

  /** One master's state on disk; empty if it was never saved. */
  public Optional<DurableState.Primary> savedMaster(String name) {
    return Optional.ofNullable(savedByName.get(name));
  }

  /** The masters' state on disk, by name. Callers must not modify the map. */
  public Map<String, DurableState.Primary> savedByName() {
    return savedByName;
  }

  /** Discards the changes noted while loading, which are already on disk. */
  public void forgetChanges() {
    changed = false;
    version = 0;
  }

  /** Notes a low-priority change, saved with the next urgent one or when the disk is idle. */
  public void changeLowPriority() {
    boolean before = urgent;
    change();
    urgent = before;
  }

  /** Notes a change and returns the version that will contain it. */
  public long change() {
    urgent = true;
    if (!changed) {
      changed = true;
      version++;
    }
    return version;
  }

  /** Notes that an operator's command needs a save, and returns its version. */
  long request() {
    isRequested = true;
    return change();
  }

  public long savedVersion() {
    return savedVersion;
  }

  public boolean isSaved(long wanted) {
    return wanted <= savedVersion;
  }

  /** How long the last save took, capped at 250 ms. */
  public long saveMillis() {
    return saveMillis;
  }

  /** Whether the last save failed. */
  public boolean isFailing() {
    return retryAt != EngineTime.NEVER;
  }

  /** Defers effects until a version is saved; after a failed save they keep waiting. */
  public void whenSaved(long wanted, List<Effect> effects) {
    deferred.add(new DeferredEffects(wanted, List.copyOf(effects), List.of()));
  }

  /** Emits {@code ifSaved} once a version is saved, or {@code ifFailed} if the save fails. */
  public void whenSaved(long wanted, Effect ifSaved, Effect ifFailed) {
    deferred.add(new DeferredEffects(wanted, List.of(ifSaved), List.of(ifFailed)));
  }

  /** All versions up to this one are saved; returns the effects that waited for them. */
  public List<Effect> onSaved(long safe, long now) {
    if (safe <= savedVersion) {
      return List.of();
    }
    saveMillis = Math.min(MAX_SAVE_MILLIS, Math.max(0, now - requestedAt));
    idleUntil = now + IDLE_FACTOR * saveMillis;
    savedVersion = safe;
    DurableState state = unsaved.get(safe);
    if (state != null) {
      saved = state;
      savedByName = byName(state);
    }
    unsaved.keySet().removeIf(pending -> pending <= safe);
    retryAt = EngineTime.NEVER;
    return release(p -> p.version <= safe ? p.ifSaved : List.of());
  }

  /** Schedules a retry and returns the effects for a failed save. */
  public List<Effect> onFailed(long failed, long now) {
    unsaved
        .keySet()
        .removeIf(pending -> pending < failed); // Otherwise each retry would retain a state.
    retryAt = now + RETRY_MILLIS;
    return release(p -> p.version <= failed ? p.ifFailed : List.of());
  }

  private List<Effect> release(Function<DeferredEffects, List<Effect>> effects) {
    List<Effect> released = new ArrayList<>();
    deferred.removeIf(entry -> {
      List<Effect> now = effects.apply(entry);
      released.addAll(now);
      return !now.isEmpty();
    });
    return released;
  }

  /** Emits a save if there are changes or a retry is due. */
  public void flush(long now, Supplier<DurableState> state, List<Effect> out) {
    if (retryAt != EngineTime.NEVER && now >= retryAt) {
      retryAt = now + RETRY_MILLIS;
      change();
    }
    boolean isIdle = unsaved.isEmpty() && now >= idleUntil;
    if (!changed || (!urgent && !isIdle)) {
      return;
    }
    changed = false;
    urgent = false;
    requestedAt = now;
    DurableState current = state.get();
    unsaved.put(version, current);
    out.add(new Effect.Save(version, current, isRequested));
    isRequested = false;
  }

  /** When the next delayed save or retry is due; {@link Long#MAX_VALUE} if there is none. */
  public long next() {
    long rested = changed && unsaved.isEmpty() ? idleUntil : Long.MAX_VALUE;
    return Math.min(rested, retryAt == EngineTime.NEVER ? Long.MAX_VALUE : retryAt);
  }
}
