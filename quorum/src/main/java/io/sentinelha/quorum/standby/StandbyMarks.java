package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.view.Position;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@link StandbyMemory} as state files and messages have it. */
public final class StandbyMarks {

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

  private StandbyMarks() {}

  /** Whether a run ID or a replication ID could be read back. */
  static boolean canSave(String id) {
    return ID.matcher(id).matches();
  }

  static boolean canSave(long offset) {
    return Marks.isValid(FLOOR, offset);
  }

  static boolean canSave(Fork fork) {
    return canSave(fork.parent()) && canSave(fork.child()) && canSave(fork.offset());
  }

  public static Marks write(StandbyMemory memory) {
    Map<String, Long> marks = new LinkedHashMap<>();
    memory.generations().own().ifPresent(own -> marks.put(OWN_GENERATION, own));
    if (memory.generations().seen() > 0) {
      marks.put(SEEN_GENERATION, memory.generations().seen());
    }
    memory.ownHistory().ifPresent(id -> marks.put(OWN_HISTORY + id, 0L));
    marks.putAll(write(memory.lineage()));
    CopyRecord copy = memory.copy();
    if (copy.skippedIn() >= 0) {
      marks.put(SKIPPED, copy.skippedIn());
    }
    if (copy.seededIn() >= 0) {
      marks.put(SEEDED, copy.seededIn());
      marks.put(SEED + copy.seed().history(), copy.seed().offset());
    }
    memory.bound().floor().ifPresent(floor -> marks.put(FLOOR, floor));
    memory.bound().successors().forEach(runId -> marks.put(SUCCESSOR + runId, 0L));
    memory.consent().ifPresent(consent -> marks.put(name(consent), consent.shown().offset()));
    return new Marks(marks);
  }

  private static Map<String, Long> write(Lineage lineage) {
    Map<String, Long> marks = new LinkedHashMap<>();
    for (ForkLog.Entry entry : lineage.forks().entries()) {
      Fork fork = entry.fork();
      String kind = lineage.handovers().contains(fork.child()) ? "_handover" : "";
      marks.put("fork_" + fork.parent() + "_" + fork.child() + kind, fork.offset());
    }
    return marks;
  }

  private static String name(DiscardConsent consent) {
    return "consent_" + consent.givenIn() + "_" + consent.runId() + "_" + consent.shown().history();
  }

  public static String format(StandbyMemory memory) {
    return write(memory).toString();
  }

  /** The value of {@link Lineage#PUBLISHED}. */
  public static String format(Lineage lineage) {
    return new Marks(write(lineage)).toString();
  }

  /** The argument of SENTINEL STANDBY CONSENT. */
  public static String format(DiscardConsent consent) {
    return format(StandbyMemory.NONE.with(consent));
  }

  /** The inverse of each {@code format}; empty if the text is malformed. */
  public static Optional<StandbyMemory> parse(String text) {
    return Marks.parse(text).map(StandbyMarks::read);
  }

  /** Ignores the marks of other features. */
  public static StandbyMemory read(Marks marks) {
    Position seed =
        marks
            .namesAfter(SEED)
            .findFirst()
            .map(id -> new Position(id, marks.get(SEED + id).orElseThrow()))
            .orElse(CopyRecord.NONE.seed());
    return new StandbyMemory(
        new Generations.Saved(marks.get(OWN_GENERATION), marks.get(SEEN_GENERATION).orElse(0)),
        marks.namesAfter(OWN_HISTORY).findFirst(),
        lineage(marks),
        new CopyRecord(marks.get(SKIPPED).orElse(-1), marks.get(SEEDED).orElse(-1), seed),
        new FailoverBound(marks.get(FLOOR), marks.namesAfter(SUCCESSOR).toList()),
        consent(marks));
  }

  private static Lineage lineage(Marks marks) {
    Lineage lineage = Lineage.NONE;
    for (Position entry : marks.entries()) {
      Matcher parts = FORK.matcher(entry.history());
      if (parts.matches()) {
        Fork fork = new Fork(parts.group(1), parts.group(2), entry.offset());
        lineage = lineage.with(fork, parts.group(3) != null);
      }
    }
    return lineage;
  }

  private static Optional<DiscardConsent> consent(Marks marks) {
    for (Position entry : marks.entries()) {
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
