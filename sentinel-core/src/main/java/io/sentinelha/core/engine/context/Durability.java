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
 * Keeps what is spoken behind what is on disk. Whoever changes something durable gets the version
 * that will contain the change, and may leave words here to be said when that version is safe. The
 * engine never waits: changes that come while the disk is busy become one save.
 */
public final class Durability {

  private static final long RETRY_MILLIS = 1_000;

  /** How many times as long as a save the disk rests before one that can wait. */
  private static final long RESTS = 4;

  private static final long LONGEST_SAVE_MILLIS = 250;

  /**
   * Words that wait for a version.
   *
   * @param kept said when the version is safe
   * @param broken said instead when the save fails; empty to go on waiting for a later save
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

  // What nobody waits for leaves the disk time for what somebody does.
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

  /** What a crash at this moment would leave. */
  public DurableState saved() {
    return saved;
  }

  /** What a crash would leave of one primary; empty when it would leave nothing. */
  public Optional<DurableState.Primary> savedPrimary(String name) {
    return Optional.ofNullable(savedByName.get(name));
  }

  /** What a crash would leave, by name of the primary. Not to be changed. */
  public Map<String, DurableState.Primary> savedByName() {
    return savedByName;
  }

  /** Takes back what was noted: it came from the disk itself. */
  public void forgetChanges() {
    changed = false;
    version = 0;
  }

  /** Notes a change that is saved with the next one, or when the disk has had some rest. */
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

  /** How long the last save took, from the order to the news; at most a quarter of a second. */
  public long saveMillis() {
    return saveMillis;
  }

  /** Whether the last save failed. */
  public boolean isFailing() {
    return retryAt != Times.NEVER;
  }

  /** Says these words once a version is safe; if its save fails, they wait for a later one. */
  public void whenSafe(long wanted, List<Effect> words) {
    promises.add(new Promise(wanted, List.copyOf(words), List.of()));
  }

  /** Says one thing once a version is safe, or another if its save fails. */
  public void whenSafe(long wanted, Effect kept, Effect broken) {
    promises.add(new Promise(wanted, List.of(kept), List.of(broken)));
  }

  /** Everything up to this version is safe: returns what may be said now. */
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

  /** A save failed: returns what must be said about it, and plans another try. */
  public List<Effect> onFailed(long failed, long now) {
    unsaved.headMap(failed, false).clear(); // Or every try would keep a state.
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

  /**
   * Adds the save of this step's changes, if there were any or an earlier save is to be retried.
   */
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

  /** When there will be something to save without news; {@link Long#MAX_VALUE} for never. */
  public long next() {
    long rested = changed && unsaved.isEmpty() ? restUntil : Long.MAX_VALUE;
    return Math.min(rested, retryAt == Times.NEVER ? Long.MAX_VALUE : retryAt);
  }
}
