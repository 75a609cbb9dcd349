package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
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
  private static final long RESTS = 4;

  private static final long LONGEST_SAVE_MILLIS = 250;

  /**
   * Effects that wait for a version.
   *
   * @param kept emitted when the version is saved
   * @param broken emitted instead if the save fails; empty to wait for a later save
   */
  private record Promise(long version, List<Effect> kept, List<Effect> broken) {}

  private final Deque<Promise> promises = new ArrayDeque<>();
  private final NavigableMap<Long, DurableState> unsaved = new TreeMap<>();
  private DurableState saved;
  private Map<String, DurableState.Primary> savedByName;
  private long version;
  private long savedVersion;
  private long retryAt = Times.NEVER;
  private boolean changed;

  // Low-priority saves leave the disk free for those that votes and replies wait for.
  private boolean urgent;
  private long orderedAt;
  private long saveMillis;
  private long restUntil = Times.NEVER;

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
  public Optional<DurableState.Primary> savedPrimary(String name) {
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
  public void changeAtLeisure() {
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

  public boolean isSafe(long wanted) {
    return wanted <= savedVersion;
  }

  /** How long the last save took, capped at 250 ms. */
  public long saveMillis() {
    return saveMillis;
  }

  /** Whether the last save failed. */
  public boolean isFailing() {
    return retryAt != Times.NEVER;
  }

  /** Defers effects until a version is saved; after a failed save they keep waiting. */
  public void whenSafe(long wanted, List<Effect> words) {
    promises.add(new Promise(wanted, List.copyOf(words), List.of()));
  }

  /** Emits {@code kept} once a version is saved, or {@code broken} if the save fails. */
  public void whenSafe(long wanted, Effect kept, Effect broken) {
    promises.add(new Promise(wanted, List.of(kept), List.of(broken)));
  }

  /** All versions up to this one are saved; returns the effects that waited for them. */
  public List<Effect> onSaved(long safe, long now) {
    if (safe <= savedVersion) {
      return List.of();
    }
    saveMillis = Math.min(LONGEST_SAVE_MILLIS, Math.max(0, now - orderedAt));
    restUntil = now + RESTS * saveMillis;
    savedVersion = safe;
    DurableState state = unsaved.get(safe);
    if (state != null) {
      saved = state;
      savedByName = byName(state);
    }
    unsaved.headMap(safe, true).clear();
    retryAt = Times.NEVER;
    return release(p -> p.version <= safe ? p.kept : List.of());
  }

  /** Schedules a retry and returns the effects for a failed save. */
  public List<Effect> onFailed(long failed, long now) {
    unsaved.headMap(failed, false).clear(); // Otherwise each retry would retain a state.
    retryAt = now + RETRY_MILLIS;
    return release(p -> p.version <= failed ? p.broken : List.of());
  }

  private List<Effect> release(Function<Promise, List<Effect>> words) {
    List<Effect> said = new ArrayList<>();
    promises.removeIf(
        promise -> {
          List<Effect> now = words.apply(promise);
          said.addAll(now);
          return !now.isEmpty();
        });
    return said;
  }

  /** Emits a save if there are changes or a retry is due. */
  public void flush(long now, Supplier<DurableState> state, List<Effect> out) {
    if (retryAt != Times.NEVER && now >= retryAt) {
      retryAt = now + RETRY_MILLIS;
      change();
    }
    boolean isIdle = unsaved.isEmpty() && now >= restUntil;
    if (!changed || (!urgent && !isIdle)) {
      return;
    }
    changed = false;
    urgent = false;
    orderedAt = now;
    DurableState current = state.get();
    unsaved.put(version, current);
    out.add(new Effect.Save(version, current));
  }

  void pass(Archive archive) {
    saved = archive.value(DurableState.class, saved);
    List<Promise> open = archive.list(Promise.class, List.copyOf(promises));
    List<Long> versions = archive.list(Long.class, List.copyOf(unsaved.keySet()));
    List<DurableState> states = archive.list(DurableState.class, List.copyOf(unsaved.values()));
    version = archive.number(version);
    savedVersion = archive.number(savedVersion);
    retryAt = archive.number(retryAt);
    changed = archive.flag(changed);
    urgent = archive.flag(urgent);
    orderedAt = archive.number(orderedAt);
    saveMillis = archive.number(saveMillis);
    restUntil = archive.number(restUntil);
    if (archive.isLoading()) {
      savedByName = byName(saved);
      promises.addAll(open);
      for (int i = 0; i < versions.size(); i++) {
        unsaved.put(versions.get(i), states.get(i));
      }
    }
  }

  /** When the next delayed save or retry is due; {@link Long#MAX_VALUE} if there is none. */
  public long next() {
    long rested = changed && unsaved.isEmpty() ? restUntil : Long.MAX_VALUE;
    return Math.min(rested, retryAt == Times.NEVER ? Long.MAX_VALUE : retryAt);
  }
}
