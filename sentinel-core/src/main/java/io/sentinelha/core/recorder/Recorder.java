package io.sentinelha.core.recorder;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records every event that the engine handles, for later replay. It wraps the engine's steps, and
 * its own failures never affect the engine.
 *
 * <p>Each segment starts with the engine's full state, so it can be replayed after older ones are
 * deleted. If the disk is too slow, events are dropped: the segment ends, and the next one states
 * how many are missing.
 */
public final class Recorder implements AutoCloseable {

  /**
   * The location and size limit of a recording.
   *
   * @param folder created if missing; each supervisor needs its own
   * @param maxMegabytes for all segments together; at least 1
   */
  public record Settings(Path folder, int maxMegabytes) {

    public static final int DEFAULT_MEGABYTES = 64;
    static final int SEGMENTS = 8;
    private static final long LARGEST_SEGMENT = 32L << 20;

    public Settings {
      if (maxMegabytes < 1) {
        throw new IllegalArgumentException(
            "--record-max-megabytes must be at least 1: got " + maxMegabytes);
      }
    }

    long maxBytes() {
      return (long) maxMegabytes << 20;
    }

    long segmentBytes() {
      return Math.min(LARGEST_SEGMENT, maxBytes() / SEGMENTS);
    }
  }

  private static final Logger log = LoggerFactory.getLogger(Recorder.class);
  private static final long EXIT_TIMEOUT_MILLIS = 500;

  private static final int KEY_BYTES = 16;
  private static final long MAX_BUFFERED_BYTES = 8L << 20;

  /** One record may take 1/16 of a segment. */
  private static final int LAST_RECORD_SHARE = 16;

  /** The checkpoint may take half of a segment. */
  private static final int CHECKPOINT_SHARE = 2;

  private final Settings settings;
  private final String version;
  private final LongConsumer onDropped;
  private final SecureRandom seeds = new SecureRandom();
  private final long runId = seeds.nextLong();
  private final RecordBuffer buffer = new RecordBuffer(MAX_BUFFERED_BYTES);
  private final SegmentWriter writer;

  // Used only by the engine thread.
  private final TypeCodecs codecs = new TypeCodecs();
  private final int fingerprint = EngineChecksum.VALUE;
  private final TypeCodec events = codecs.of(Event.class);
  private final String schema = TypeCodecs.schema(Event.class);
  private final EffectHash hash;
  private final RecordOutput body;
  private final RecordOutput frame;
  private SplittableRandom random = new SplittableRandom(seeds.nextLong());
  private boolean recording;
  private boolean broken;
  private long segmentSize;
  private long ordinal;
  private long last;

  // Also read by the thread that closes the recorder.
  private final AtomicLong segments = new AtomicLong();

  /** The events dropped since the last recorded one. */
  private final AtomicLong dropped = new AtomicLong();

  private Recorder(
      Settings settings,
      String version,
      SegmentDirectory folder,
      LongConsumer onWritten,
      LongConsumer onDropped) {
    this.settings = settings;
    this.version = version;
    this.onDropped = onDropped;
    this.writer = new SegmentWriter(buffer, folder, onWritten);
    byte[] key = new byte[KEY_BYTES];
    seeds.nextBytes(key);
    Redaction redaction = Redaction.with(key);
    this.hash = new EffectHash(codecs, redaction);
    this.body = new RecordOutput(redaction);
    this.frame = new RecordOutput(redaction);
  }

  /**
   * Locks the directory; writing starts with the first event.
   *
   * @param version of this software
   * @param onWritten receives byte counts on the writer's thread; must not block or throw
   * @param onDropped the same for unrecorded events, on the engine thread
   * @throws IOException if the directory cannot be used
   */
  public static Recorder open(
      Settings settings, String version, LongConsumer onWritten, LongConsumer onDropped)
      throws IOException {
    SegmentDirectory folder =
        SegmentDirectory.open(settings.folder(), settings.maxBytes(), settings.segmentBytes());
    Recorder recorder = new Recorder(settings, version, folder, onWritten, onDropped);
    recorder.writer.start();
    return recorder;
  }

  /** The generator that the engine must use; each segment reseeds it, and records the seed. */
  public RandomGenerator random() {
    return () -> random.nextLong();
  }

  /** Runs and records one step of the engine. */
  public List<Effect> step(SupervisorEngine engine, long now, Event event) {
    if (!recording && !broken) {
      begin(engine, now);
    }
    List<Effect> effects;
    try {
      effects = engine.step(now, event);
    } catch (RuntimeException | AssertionError e) {
      note(SegmentFormat.BROKEN, now, event, List.of());
      throw e;
    }
    note(effects.isEmpty() ? SegmentFormat.QUIET : SegmentFormat.STEP, now, event, effects);
    return effects;
  }

  private void begin(SupervisorEngine engine, long now) {
    if (!buffer.hasCapacity()) {
      return;
    }
    try {
      tryBegin(engine, now);
    } catch (RuntimeException | AssertionError e) {
      disable(e);
    }
  }

  private void tryBegin(SupervisorEngine engine, long now) {
    long seed = seeds.nextLong();
    random = new SplittableRandom(seed);
    last = now;
    body.clearTables();
    frame.clear();
    SegmentFormat.MAGIC.forEach(frame::octet);
    frame.octet(SegmentFormat.VERSION);
    body.clear();
    body.octet(SegmentFormat.HEADER);
    long wall = System.currentTimeMillis();
    long missing = dropped.get();
    long index = segments.get();
    new SegmentHeader(runId, index, ordinal, missing, version, fingerprint, wall, now, seed)
        .write(body);
    frame.frame(body);
    body.clear();
    body.octet(SegmentFormat.SCHEMA);
    body.text(schema);
    frame.frame(body);
    body.clear();
    body.octet(SegmentFormat.CHECKPOINT);
    codecs.of(SupervisorEngine.class).write(body, engine);
    frame.frame(body);
    body.clearTables();
    segmentSize = frame.size();
    if (segmentSize > settings.segmentBytes() / CHECKPOINT_SHARE) {
      long needed = 1 + ((segmentSize * CHECKPOINT_SHARE * Settings.SEGMENTS) >> 20);
      throw new IllegalStateException(
          "--record-max-megabytes "
              + settings.maxMegabytes()
              + " is too small for this many masters; use at least "
              + needed);
    }
    recording = buffer.offer(new RecordBuffer.Part(true, frame.copy()));
    if (recording) {
      segments.incrementAndGet();
      dropped.set(0);
      if (missing > 0) {
        log.atWarn().addKeyValue("events", missing).log("recording again; events are missing");
      }
    }
  }

  private void note(int kind, long now, Event event, List<Effect> effects) {
    ordinal++;
    if (!recording || !record(kind, now, event, effects)) {
      recording = false;
      dropped.incrementAndGet();
      onDropped.accept(1);
    }
  }

  /** Returns whether the event was recorded. */
  private boolean record(int kind, long now, Event event, List<Effect> effects) {
    try {
      body.clear();
      body.octet(kind);
      body.count(Math.max(0, now - last));
      last = Math.max(last, now);
      if (kind == SegmentFormat.STEP) {
        body.fixed(hash.of(effects));
      }
      events.write(body, event);
      if (kind == SegmentFormat.STEP) {
        writeAnnouncements(effects);
      }
      frame.clear();
      frame.frame(body);
      return put();
    } catch (RuntimeException | AssertionError e) {
      disable(e);
      return false;
    }
  }

  private void writeAnnouncements(List<Effect> effects) {
    List<Notice> notices = notices(effects);
    body.count(notices.size());
    for (Notice notice : notices) {
      body.text(notice.event());
      body.text(notice.details());
    }
  }

  static List<Notice> notices(List<Effect> effects) {
    List<Notice> notices = new ArrayList<>();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Announce announce) {
        notices.add(announce.notice());
      }
    }
    return notices;
  }

  private boolean put() {
    long margin = settings.segmentBytes() / LAST_RECORD_SHARE;
    boolean fits = frame.size() <= margin;
    boolean taken = fits && buffer.offer(new RecordBuffer.Part(false, frame.copy()));
    if (taken) {
      segmentSize += frame.size();
      recording = segmentSize < settings.segmentBytes() - margin;
    } else if (buffer.isClosed()) {
      broken = true; // The writer has logged the error.
    } else {
      log.atWarn()
          .addKeyValue("reason", fits ? "the disk is too slow" : "an event is too large")
          .log("events are missing in the recording from here on");
    }
    return taken;
  }

  /** A failure of the recorder only stops the recording. */
  private void disable(Throwable error) {
    recording = false;
    broken = true;
    buffer.close();
    log.atError().setCause(error).log("the recorder has stopped; the supervisor keeps running");
  }

  /** Stops recording, and waits until the remaining records are written. */
  @Override
  public void close() {
    endRecording();
    writer.awaitEnd();
  }

  /**
   * Like {@link #close}, but with a timeout, so that a hung disk cannot delay an emergency exit.
   */
  public void closeBeforeExit() {
    endRecording();
    try {
      writer.awaitEnd(EXIT_TIMEOUT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void endRecording() {
    if (segments.get() > 0) {
      RecordOutput end = new RecordOutput(Redaction.done());
      RecordOutput record = new RecordOutput(Redaction.done());
      end.octet(SegmentFormat.END);
      end.count(dropped.get());
      record.frame(end);
      buffer.offer(new RecordBuffer.Part(false, record.copy()));
    }
    buffer.close();
  }
}
