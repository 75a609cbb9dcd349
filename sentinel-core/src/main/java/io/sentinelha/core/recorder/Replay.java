package io.sentinelha.core.recorder;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.core.recorder.ReplayReport.Difference;
import io.sentinelha.core.recorder.SegmentReader.Entry;
import io.sentinelha.core.recorder.SegmentReader.Tail;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;

/**
 * Runs an engine on a recording, and checks that each step has the recorded effects and that the
 * state matches each following checkpoint.
 *
 * <p>Only the engine build that recorded a segment can replay it. Other segments are listed
 * instead: their inputs are decoded with their {@link RecordingSchema}, and no engine runs.
 */
public final class Replay {

  /** Receives the output of a replay or listing, in order. */
  public interface Listener {

    Listener NONE = new Listener() {};

    default void onSegment(String name, Instant when, String version) {}

    /** The replayed engine announced something. */
    default void onNotice(Instant when, Notice notice) {
      onAnnouncement(when, notice.event(), notice.details());
    }

    /** An announcement, from the replayed engine or from the recording. */
    default void onAnnouncement(Instant when, String event, String details) {}

    /** An input of a listed segment, named as in the version that recorded it. */
    default void onInput(Instant when, String name, JsonNode fields) {}
  }

  /** This software's version; empty to list every segment. */
  private final Optional<String> version;

  private final Listener listener;

  private final TypeCodecs codecs = new TypeCodecs();
  private final EffectHash hash = new EffectHash(codecs, Redaction.done());

  private final List<String> notes = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private Optional<Difference> difference = Optional.empty();
  private long segments;
  private long listed;
  private long events;
  private long compared;
  private long checkpoints;
  private long announced;
  private long dropped;

  /** The state at the end of a segment; without an engine if it was listed. */
  private record SegmentEnd(
      SegmentHeader header, Optional<SupervisorEngine> engine, long ordinal) {}

  private Optional<SegmentEnd> before = Optional.empty();

  /** The last header read, even of a segment that has been reported as unreadable. */
  private Optional<SegmentHeader> seen = Optional.empty();

  /** The previous segment, if it has no END record and may be the last of its process run. */
  private Optional<String> unended = Optional.empty();

  private Replay(Optional<String> version, Listener listener) {
    this.version = version;
    this.listener = listener;
  }

  /**
   * Replays the recording in a directory.
   *
   * @param from the file name or number of the first segment; empty for the oldest
   * @param version of this software
   * @throws IOException if the directory or that segment cannot be found or read
   */
  public static ReplayReport run(
      Path directory, Optional<String> from, String version, Listener listener) throws IOException {
    return new Replay(Optional.of(version), listener).read(directory, from);
  }

  /**
   * Lists every input and every recorded announcement without running an engine.
   *
   * @see #run
   */
  public static ReplayReport list(Path directory, Optional<String> from, Listener listener)
      throws IOException {
    return new Replay(Optional.empty(), listener).read(directory, from);
  }

  private ReplayReport read(Path directory, Optional<String> from) throws IOException {
    for (Path file : select(directory, from)) {
      try {
        segment(file);
      } catch (NoSuchFileException e) {
        notes.add(name(file) + ": was deleted by the recorder during the replay");
        before = Optional.empty();
      } catch (IOException e) {
        problems.add(name(file) + ": " + RecordingFiles.describe(e));
      }
    }
    return report();
  }

  private static List<Path> select(Path directory, Optional<String> from) throws IOException {
    List<Path> all = RecordingFiles.list(directory);
    if (all.isEmpty()) {
      throw new IOException(
          directory + ": there is no segment-*.rec in it; name the directory given to --record");
    }
    if (from.isEmpty()) {
      return all;
    }
    for (int i = 0; i < all.size(); i++) {
      String number = Long.toString(SegmentDirectory.number(all.get(i)));
      if (from.get().equals(name(all.get(i))) || from.get().equals(number)) {
        return all.subList(i, all.size());
      }
    }
    throw new IOException(
        "there is no segment %s; the first is %s, the last %s"
            .formatted(from.get(), name(all.get(0)), name(all.get(all.size() - 1))));
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private void segment(Path file) throws IOException {
    SegmentReader reader = new SegmentReader(file);
    Optional<SegmentHeader> header = reader.header();
    header.ifPresent(h -> continuity(name(file), h));
    seen = header.or(() -> seen);
    Optional<RecordingSchema> schema = header.flatMap(reader::schema);
    if (header.isEmpty() || schema.isEmpty()) {
      unreadable(name(file), reader);
    } else if (isOfThisEngine(header.get(), reader)) {
      replaySegment(name(file), header.get(), reader);
    } else {
      listSegment(name(file), header.get(), schema.get(), reader);
    }
  }

  private boolean isOfThisEngine(SegmentHeader header, SegmentReader reader) {
    return reader.isSelfDescribing()
        && version.equals(Optional.of(header.version()))
        && header.fingerprint() == EngineChecksum.VALUE;
  }

  private void replaySegment(String name, SegmentHeader header, SegmentReader reader) {
    // As in the recorder, all other kinds of random values are derived from nextLong.
    SplittableRandom source = new SplittableRandom(header.seed());
    RandomGenerator random = () -> source.nextLong();
    Optional<SupervisorEngine> engine = reader.engine(codecs, random);
    if (engine.isEmpty()) {
      unreadable(name, reader);
      return;
    }
    compareState(name, header, engine.get());
    TypeCodec inputs = codecs.of(Event.class);
    long ordinal =
        steps(
            name,
            header,
            reader,
            in -> (Event) inputs.read(in),
            entry -> step(name, header, engine.get(), entry));
    before = Optional.of(new SegmentEnd(header, engine, ordinal));
  }

  private void listSegment(
      String name, SegmentHeader header, RecordingSchema schema, SegmentReader reader) {
    if (!reader.skipCheckpoint(schema)) {
      unreadable(name, reader);
      return;
    }
    listed++;
    // A replay shows announcements; where none were recorded, the inputs are all there is to show.
    boolean showsInputs = version.isEmpty() || !reader.isSelfDescribing();
    if (version.isPresent()) {
      notes.add(
          name
              + ": not replayed, because another engine recorded it (version "
              + header.version()
              + ", this is "
              + (version.get().equals(header.version()) ? "another build of it" : version.get())
              + (showsInputs
                  ? "); its inputs are listed"
                  : "); its recorded announcements are listed, and --inputs adds its inputs"));
    }
    long ordinal =
        steps(name, header, reader, schema::readInput, entry -> show(header, entry, showsInputs));
    before = Optional.of(new SegmentEnd(header, Optional.empty(), ordinal));
  }

  private boolean show(
      SegmentHeader header, Entry<RecordingSchema.Value> entry, boolean showsInput) {
    Instant when = header.timeAfter(entry.elapsed());
    events++;
    if (showsInput) {
      RecordingSchema.Value input = entry.input().orElseThrow();
      listener.onInput(when, input.name(), input.fields());
    }
    announced += entry.announcements().size();
    entry.announcements().forEach(a -> listener.onAnnouncement(when, a.event(), a.details()));
    return true;
  }

  /** Reports any gap between this segment and the previous one. */
  private void continuity(String name, SegmentHeader header) {
    dropped += header.dropped();
    if (header.dropped() > 0) {
      notes.add(
          name
              + ": "
              + header.dropped()
              + " events before it were not recorded (the disk was slow, or they were too large:"
              + " the log says which)");
    }
    if (before.isEmpty()) {
      if (header.index() > 0) {
        notes.add(name + ": earlier segments are not read; starting from its checkpoint");
      }
      return;
    }
    SegmentEnd arrival = before.get();
    boolean sameRun = arrival.header.runId() == header.runId();
    if (sameRun) {
      unended = Optional.empty();
    } else {
      noteUnended();
      notes.add(name + ": the process was restarted");
    }
    // A process run starts with event 0, but its first segments may be deleted or unreadable.
    long missing = header.ordinal() - header.dropped() - (sameRun ? arrival.ordinal : 0);
    boolean reported =
        seen.isPresent() && header.follows(seen.get()) && !seen.get().equals(arrival.header);
    if (missing != 0 && !reported) {
      problems.add(
          name
              + ": "
              + missing
              + " events before it are missing; a segment was damaged or removed");
    }
  }

  private void unreadable(String name, SegmentReader reader) {
    String problem = reader.problem();
    if (!problem.isEmpty()) {
      String named = problem.startsWith(name) ? problem : name + ": " + problem;
      (reader.tail() == Tail.TORN ? notes : problems).add(named);
    }
  }

  private void compareState(String name, SegmentHeader header, SupervisorEngine engine) {
    boolean comparable =
        before.isPresent()
            && before.get().engine.isPresent()
            && header.follows(before.get().header)
            && header.dropped() == 0
            && header.ordinal() == before.get().ordinal;
    if (!comparable) {
      return;
    }
    checkpoints++;
    if (hash.of(engine) != hash.of(before.get().engine.get())) {
      differ(
          name,
          0,
          header.timeAfter(0),
          "the replayed state differs from this segment's checkpoint");
    }
  }

  /**
   * Reads a segment's steps to its end, and returns the ordinal of the next one.
   *
   * @param handler is given each step until it returns false
   */
  private <T> long steps(
      String name,
      SegmentHeader header,
      SegmentReader reader,
      Function<RecordInput, T> inputs,
      Predicate<Entry<T>> handler) {
    segments++;
    listener.onSegment(name, header.timeAfter(0), header.version());
    long ordinal = header.ordinal();
    boolean ended = false;
    boolean same = true;
    for (var next = reader.next(inputs); next.isPresent(); next = reader.next(inputs)) {
      Entry<T> entry = next.get();
      if (entry.kind() == SegmentFormat.END) {
        ended = true;
        ending(name, entry);
        continue;
      }
      ordinal++;
      // After a difference, skip to the next segment, whose checkpoint restores the state.
      same = same && handler.test(entry);
    }
    if (reader.tail() != Tail.WHOLE) {
      unreadable(name, reader);
    } else if (!ended) {
      unended = Optional.of(name);
    }
    return ordinal;
  }

  private void ending(String name, Entry<?> end) {
    dropped += end.dropped();
    if (end.dropped() > 0) {
      notes.add(name + ": the last " + end.dropped() + " events of the process were not recorded");
    }
  }

  /** Returns whether the step had the recorded effects. */
  private boolean step(
      String name, SegmentHeader header, SupervisorEngine engine, Entry<Event> entry) {
    Instant when = header.timeAfter(entry.elapsed());
    Event event = entry.input().orElseThrow();
    events++;
    List<Effect> effects;
    try {
      effects = engine.step(header.monotonicMillis() + entry.elapsed(), event);
    } catch (RuntimeException | AssertionError e) {
      if (entry.kind() == SegmentFormat.BROKEN) {
        notes.add(name + ", " + when + ": the engine failed here, as recorded: " + e);
        return true;
      }
      differ(name, entry.offset(), when, "the engine now fails on " + event + ": " + e);
      return false;
    }
    for (Notice notice : Recorder.notices(effects)) {
      announced++;
      listener.onNotice(when, notice);
    }
    if (isSame(entry, effects)) {
      return true;
    }
    differ(name, entry.offset(), when, event + " has other effects now: " + effects);
    return false;
  }

  private boolean isSame(Entry<Event> entry, List<Effect> effects) {
    if (entry.kind() == SegmentFormat.STEP) {
      compared++;
      return hash.of(effects) == entry.hash();
    }
    return entry.kind() == SegmentFormat.QUIET && effects.isEmpty();
  }

  private void differ(String name, long offset, Instant when, String what) {
    if (difference.isEmpty()) {
      difference = Optional.of(new Difference(name, offset, when, what));
    }
  }

  private ReplayReport report() {
    noteUnended();
    return new ReplayReport(
        segments,
        listed,
        events,
        compared,
        checkpoints,
        announced,
        dropped,
        List.copyOf(notes),
        List.copyOf(problems),
        difference);
  }

  private void noteUnended() {
    unended.ifPresent(name ->
        notes.add(
            name
                + ": the recording ends without an end mark; the supervisor is still"
                + " recording or stopped abruptly, so its last events may be missing"));
    unended = Optional.empty();
  }
}
