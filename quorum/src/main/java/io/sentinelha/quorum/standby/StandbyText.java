package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.view.Position;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@link StandbyMemory} as supervisors save it, and exchange it with links and commands: a list
 * of {@code NAME:NUMBER} entries, the oldest first.
 */
public final class StandbyText {

  private static final String OWN_GENERATION = "generation_own";
  private static final String SEEN_GENERATION = "generation_seen";
  private static final String OWN_HISTORY = "master_";
  private static final String SKIPPED = "copy_skipped";
  private static final String SEEDED = "copy_seeded";
  private static final String SEED = "copy_seed_";
  private static final String FLOOR = "bound_floor";
  private static final String SUCCESSOR = "bound_successor_";
  private static final Pattern ID = Pattern.compile("\\p{Alnum}+");
  private static final Pattern FORK = Pattern.compile("fork_(" + ID + ")_(" + ID + ")(_handover)?");
  private static final Pattern CONSENT =
      Pattern.compile("consent_(\\d{1,18})_(\\p{Alnum}*)_(" + ID + ")");

  private static final long MAX_NUMBER = 999_999_999_999_999_999L;

  private StandbyText() {}

  /** Whether a run ID or a replication ID could be read back. */
  static boolean fits(String id) {
    return ID.matcher(id).matches();
  }

  static boolean fits(long offset) {
    return offset >= 0 && offset <= MAX_NUMBER;
  }

  static boolean fits(Fork fork) {
    return fits(fork.parent()) && fits(fork.child()) && fits(fork.offset());
  }

  public static String format(StandbyMemory memory) {
    Map<String, Long> entries = new LinkedHashMap<>();
    memory.generations().own().ifPresent(own -> entries.put(OWN_GENERATION, own));
    if (memory.generations().seen() > 0) {
      entries.put(SEEN_GENERATION, memory.generations().seen());
    }
    memory.ownHistory().ifPresent(id -> entries.put(OWN_HISTORY + id, 0L));
    entries.putAll(write(memory.lineage()));
    CopyRecord copy = memory.copy();
    if (copy.skippedIn() >= 0) {
      entries.put(SKIPPED, copy.skippedIn());
    }
    if (copy.seededIn() >= 0) {
      entries.put(SEEDED, copy.seededIn());
      entries.put(SEED + copy.seed().history(), copy.seed().offset());
    }
    memory.bound().floor().ifPresent(floor -> entries.put(FLOOR, floor));
    memory.bound().successors().forEach(runId -> entries.put(SUCCESSOR + runId, 0L));
    memory.consent().ifPresent(consent -> entries.put(name(consent), consent.shown().offset()));
    return join(entries);
  }

  private static Map<String, Long> write(Lineage lineage) {
    Map<String, Long> entries = new LinkedHashMap<>();
    for (ForkLog.Entry entry : lineage.forks().entries()) {
      Fork fork = entry.fork();
      String kind = lineage.handovers().contains(fork.child()) ? "_handover" : "";
      entries.put("fork_" + fork.parent() + "_" + fork.child() + kind, fork.offset());
    }
    return entries;
  }

  private static String name(DiscardConsent consent) {
    return "consent_" + consent.givenIn() + "_" + consent.runId() + "_" + consent.shown().history();
  }

  /** The value of {@link Lineage#PUBLISHED}. */
  public static String format(Lineage lineage) {
    return join(write(lineage));
  }

  /** The argument of SENTINEL STANDBY CONSENT. */
  public static String format(DiscardConsent consent) {
    return format(StandbyMemory.NONE.with(consent));
  }

  private static String join(Map<String, Long> entries) {
    return StandbyData.format(
        entries.entrySet().stream().map(e -> new Position(e.getKey(), e.getValue())).toList());
  }

  /** The inverse of each {@code format}; empty if the text is malformed. Skips unknown names. */
  public static Optional<StandbyMemory> parse(String text) {
    return StandbyData.parse(text).map(StandbyText::read);
  }

  private static StandbyMemory read(List<Position> entries) {
    return new StandbyMemory(
        new Generations.Saved(
            number(entries, OWN_GENERATION), number(entries, SEEN_GENERATION).orElse(0)),
        after(entries, OWN_HISTORY).map(Position::history).findFirst(),
        lineage(entries),
        new CopyRecord(
            number(entries, SKIPPED).orElse(-1),
            number(entries, SEEDED).orElse(-1),
            after(entries, SEED).findFirst().orElse(CopyRecord.NONE.seed())),
        new FailoverBound(
            number(entries, FLOOR), after(entries, SUCCESSOR).map(Position::history).toList()),
        consent(entries));
  }

  private static OptionalLong number(List<Position> entries, String name) {
    return entries.stream()
        .filter(e -> e.history().equals(name))
        .mapToLong(Position::offset)
        .findFirst();
  }

  /** The entries whose names begin like this, without that beginning. */
  private static Stream<Position> after(List<Position> entries, String prefix) {
    return entries.stream()
        .filter(e -> e.history().startsWith(prefix))
        .map(e -> new Position(e.history().substring(prefix.length()), e.offset()));
  }

  private static Lineage lineage(List<Position> entries) {
    Lineage lineage = Lineage.NONE;
    for (Position entry : entries) {
      Matcher parts = FORK.matcher(entry.history());
      if (parts.matches()) {
        Fork fork = new Fork(parts.group(1), parts.group(2), entry.offset());
        lineage = lineage.with(fork, parts.group(3) != null);
      }
    }
    return lineage;
  }

  private static Optional<DiscardConsent> consent(List<Position> entries) {
    for (Position entry : entries) {
      Matcher parts = CONSENT.matcher(entry.history());
      if (parts.matches()) {
        Position shown = new Position(parts.group(3), entry.offset());
        return Optional.of(
            new DiscardConsent(Long.parseLong(parts.group(1)), parts.group(2), shown));
      }
    }
    return Optional.empty();
  }
}
