package io.sentinelha.core.recorder;

import io.sentinelha.core.engine.machine.SupervisorEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;

/** Reads one segment record by record, until its end or the first unreadable record. */
final class SegmentReader {

  /** How the segment ends. */
  enum Tail {
    /** With a complete record, which need not be END. */
    WHOLE,
    /** With a partial record, because the process or machine stopped while writing it. */
    TORN,
    /** With corrupt data. */
    DAMAGED
  }

  /** An event that the supervisor published, such as {@code +sdown}. */
  record Announcement(String event, String details) {}

  /**
   * One step that the engine took, or, without an input, the end of the recording.
   *
   * @param elapsed milliseconds since the segment began
   * @param <T> how the input was decoded
   */
  record Entry<T>(
      long offset,
      int kind,
      long elapsed,
      int hash,
      Optional<T> input,
      List<Announcement> announcements,
      long dropped) {}

  private final Path file;
  private final byte[] bytes;
  private final RecordInput in = new RecordInput();
  private int version;
  private int at;
  private int bodyAt;
  private long elapsed;
  private Tail tail = Tail.WHOLE;
  private String problem = "";

  SegmentReader(Path file) throws IOException {
    this.file = file;
    this.bytes = RecordingFiles.bytes(file);
  }

  /** The header; empty if it cannot be read, see {@link #problem}. */
  Optional<SegmentHeader> header() {
    for (; at < Math.min(SegmentFormat.MAGIC.size(), bytes.length); at++) {
      if (bytes[at] != SegmentFormat.MAGIC.get(at)) {
        return damaged("this is not a recording");
      }
    }
    if (at == bytes.length) {
      return torn();
    }
    version = bytes[at];
    if (version != SegmentFormat.VERSION && version != SegmentFormat.VERSION_WITHOUT_SCHEMA) {
      return damaged("unknown format " + version + "; read it with the version that recorded it");
    }
    at++;
    return read(SegmentFormat.HEADER).flatMap(kind -> decode(() -> SegmentHeader.read(in)));
  }

  /** Whether the segment has its own schema and announcements; known after {@link #header}. */
  boolean isSelfDescribing() {
    return version == SegmentFormat.VERSION;
  }

  /** The schema of the inputs; to be called once, after {@link #header}. */
  Optional<RecordingSchema> schema(SegmentHeader header) {
    if (isSelfDescribing()) {
      return read(SegmentFormat.SCHEMA)
          .flatMap(kind -> decode(() -> RecordingSchema.parse(in.text())));
    }
    return RecordingSchema.released(header.fingerprint())
        .or(() ->
            damaged("its format was never released; read it with the build that recorded it"));
  }

  /** Loads the checkpoint, which follows the schema. Only for a recording of this engine. */
  Optional<SupervisorEngine> engine(TypeCodecs shapes, RandomGenerator random) {
    Optional<SupervisorEngine> engine =
        read(SegmentFormat.CHECKPOINT)
            .flatMap(kind ->
                decode(() -> (SupervisorEngine) shapes.of(SupervisorEngine.class).read(in)));
    engine.ifPresent(restored -> restored.restoredWith(random));
    in.clearTables();
    return engine;
  }

  /** Moves past the checkpoint instead of loading it; returns whether that succeeded. */
  boolean skipCheckpoint(RecordingSchema schema) {
    if (read(SegmentFormat.CHECKPOINT).isEmpty()) {
      return false;
    }
    if (!isSelfDescribing()) {
      // Inputs refer to its texts by number, so it must be parsed.
      return decode(() -> schema.readCheckpoint(in)).isPresent();
    }
    in.clearTables();
    return true;
  }

  /** The next step; empty at the end, see {@link #tail}. */
  <T> Optional<Entry<T>> next(Function<RecordInput, T> inputs) {
    return read().flatMap(k -> decode(() -> entry(k, inputs)));
  }

  private <T> Entry<T> entry(int kind, Function<RecordInput, T> inputs) {
    if (kind == SegmentFormat.END) {
      return new Entry<>(bodyAt, kind, elapsed, 0, Optional.empty(), List.of(), in.count());
    }
    if (kind != SegmentFormat.QUIET && kind != SegmentFormat.STEP && kind != SegmentFormat.BROKEN) {
      throw new CorruptRecordingException("unknown record kind " + kind);
    }
    elapsed += in.count();
    int hash = kind == SegmentFormat.STEP ? in.fixed() : 0;
    T input = inputs.apply(in);
    List<Announcement> announcements = new ArrayList<>();
    for (int left = kind == SegmentFormat.STEP && isSelfDescribing() ? in.length() : 0;
        left > 0;
        left--) {
      announcements.add(new Announcement(in.text(), in.text()));
    }
    return new Entry<>(bodyAt, kind, elapsed, hash, Optional.of(input), announcements, 0);
  }

  Tail tail() {
    return tail;
  }

  /** The error that ended reading, with its location; empty if there was none. */
  String problem() {
    return problem;
  }

  /** Decodes the current record, which may come from another build despite a valid checksum. */
  private <T> Optional<T> decode(Supplier<T> decoder) {
    try {
      T value = decoder.get();
      if (in.remaining() > 0) {
        throw new CorruptRecordingException(in.remaining() + " bytes are left over");
      }
      return Optional.of(value);
    } catch (CorruptRecordingException e) {
      at = bodyAt;
      damaged(e.getMessage() + "; was it recorded by another build?");
    } catch (RuntimeException e) {
      at = bodyAt;
      damaged("it does not fit this build (" + e + "); replay it with the one that recorded it");
    }
    return Optional.empty();
  }

  private Optional<Integer> read(int wanted) {
    Optional<Integer> kind = read();
    if (kind.isEmpty() && tail == Tail.WHOLE) {
      return torn(); // The process stopped while starting the segment.
    }
    if (kind.isPresent() && kind.get() != wanted) {
      at = bodyAt;
      return damaged(
          "a record of kind " + kind.get() + " where one of kind " + wanted + " must be");
    }
    return kind;
  }

  /** Opens the next record and returns its kind; empty at the end. */
  private Optional<Integer> read() {
    if (tail != Tail.WHOLE || at == bytes.length) {
      return Optional.empty();
    }
    bodyAt = at;
    long length = 0;
    int position = at;
    for (int shift = 0; ; shift += 7) {
      if (position == bytes.length) {
        return torn();
      }
      int octet = bytes[position++];
      length |= (long) (octet & 0x7f) << shift;
      if (octet >= 0) {
        break;
      }
      if (shift > Integer.SIZE) {
        return damaged("the record length is invalid");
      }
    }
    if (length == 0) {
      return onlyZeros(at) ? torn() : damaged("an empty record");
    }
    if (length + SegmentFormat.CRC_BYTES > bytes.length - position) {
      return torn();
    }
    int end = position + (int) length;
    in.open(bytes, end, end + SegmentFormat.CRC_BYTES);
    CRC32C crc = new CRC32C();
    crc.update(bytes, position, (int) length);
    if ((int) crc.getValue() != in.fixed()) {
      boolean last = end + SegmentFormat.CRC_BYTES == bytes.length;
      return last || onlyZeros(end) ? torn() : damaged("the checksum is wrong");
    }
    in.open(bytes, position, end);
    at = end + SegmentFormat.CRC_BYTES;
    return Optional.of(in.octet());
  }

  /** After a power loss, a file may have its full length but end in zeros. */
  private boolean onlyZeros(int from) {
    for (int i = from; i < bytes.length; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }

  private <T> Optional<T> torn() {
    tail = Tail.TORN;
    problem =
        "%s, offset %s: the last %s bytes are an incomplete record"
                .formatted(name(), at, bytes.length - at)
            + "; the process or the machine stopped while writing it";
    return Optional.empty();
  }

  private <T> Optional<T> damaged(String what) {
    tail = Tail.DAMAGED;
    problem =
        "%s, offset %s: %s; %s bytes are skipped".formatted(name(), at, what, bytes.length - at);
    return Optional.empty();
  }

  private String name() {
    return String.valueOf(file.getFileName());
  }
}
