package io.sentinelha.core.recorder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.engine.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new recording can be listed without the engine that made it. */
final class CollectingListenerTest {

  @TempDir private Path folder;
  private final CollectingListener listing = new CollectingListener();

  /** Returns what was announced. */
  private List<String> record() throws IOException {
    try (RecordedEngineFixture flight = RecordedEngineFixture.into(folder)) {
      flight.fly(15_000);
      flight.feed(new Event.HelloTold("two\nlines"));
      return flight.announced();
    }
  }

  /** Makes the first segment look as if another build had written its header. */
  private void changeFingerprint(int formatVersion) throws IOException {
    Path file = SegmentDirectory.list(folder).get(0);
    byte[] bytes = Files.readAllBytes(file);
    SegmentHeader h = new SegmentReader(file).header().orElseThrow();
    RecordOutput body = new RecordOutput(Redaction.done());
    body.octet(SegmentFormat.HEADER);
    new SegmentHeader(
            h.runId(),
            h.index(),
            h.ordinal(),
            h.dropped(),
            h.version(),
            h.fingerprint() + 1,
            h.wallMillis(),
            h.monotonicMillis(),
            h.seed())
        .write(body);
    RecordOutput start = new RecordOutput(Redaction.done());
    SegmentFormat.MAGIC.forEach(start::octet);
    start.octet(formatVersion);
    start.frame(body);
    System.arraycopy(start.copy(), 0, bytes, 0, start.size());
    Files.write(file, bytes);
  }

  @Test
  void inputsAndAnnouncementsAreListedAsTheyHappened() throws IOException {
    List<String> announced = record();
    long steps = Replay.run(folder, Optional.empty(), "1.2.3", Replay.Listener.NONE).events();

    ReplayReport report = Replay.list(folder, Optional.empty(), listing);

    assertThat(report.problems()).isEmpty();
    assertThat(listing.announcements).isEqualTo(announced).anyMatch(a -> a.startsWith("+sdown"));
    assertThat(listing.inputs).hasSize((int) steps).endsWith("HelloTold {'payload':'two\\nlines'}");
  }

  @Test
  void anotherBuildOfTheSameVersionShowsTheRecordedAnnouncements() throws IOException {
    List<String> announced = record();
    changeFingerprint(SegmentFormat.VERSION);

    ReplayReport report = Replay.run(folder, Optional.empty(), "1.2.3", listing);

    assertThat(report.isFaithful()).isTrue();
    assertThat(report.compared()).isZero();
    assertThat(report.notes()).singleElement().asString().contains("not replayed", "another build");
    assertThat(listing.announcements).isEqualTo(announced);
    assertThat(listing.inputs).isEmpty();
  }

  @Test
  void afterAnUpgradeOnlyTheNewSegmentsAreReplayed() throws IOException {
    record();
    changeFingerprint(SegmentFormat.VERSION);
    record();

    ReplayReport report = Replay.run(folder, Optional.empty(), "1.2.3", listing);

    assertThat(report.isFaithful()).isTrue();
    assertThat(report.segments()).isEqualTo(2);
    assertThat(report.listed()).isEqualTo(1);
    assertThat(report.compared()).isPositive();
  }

  @Test
  void anUnreleasedFormatWithoutASchemaIsAnError() throws IOException {
    record();
    changeFingerprint(SegmentFormat.VERSION_WITHOUT_SCHEMA);

    assertThat(Replay.list(folder, Optional.empty(), listing).problems())
        .singleElement()
        .asString()
        .contains("never released");
  }

  @Test
  void theSchemaDecodesEveryKindOfInput() throws ReflectiveOperationException {
    TypeCodec shape = new TypeCodecs().of(Event.class);
    RecordingSchema schema = RecordingSchema.parse(TypeCodecs.schema(Event.class));
    Samples samples = new Samples(new SplittableRandom(7));
    for (Class<?> type : Samples.leaves(Event.class)) {
      for (int round = 0; round < 50; round++) {
        RecordOutput out = new RecordOutput(Redaction.done());
        shape.write(out, samples.of(type));
        RecordInput in = new RecordInput();
        in.open(out.copy(), 0, out.size());

        assertThat(schema.readInput(in).name()).isEqualTo(type.getSimpleName());
        assertThat(in.remaining()).as(type.getName()).isZero();
      }
    }
  }

  @Test
  void aSchemaThatContainsItselfIsRefused() {
    RecordInput in = new RecordInput();
    in.open(new byte[1], 0, 1);
    RecordingSchema schema = RecordingSchema.parse("Event union Loop\nLoop record next:Loop\n");

    assertThatThrownBy(() -> schema.readInput(in)).isInstanceOf(CorruptRecordingException.class);
  }

  @Test
  void theEngineChecksumDependsOnTheClassesAndNotOnTheirPackaging() throws IOException {
    Path file = Files.createDirectories(folder.resolve("engine")).resolve("A.class");
    Files.write(file, new byte[] {1});
    Path jar = folder.resolve("a.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (String name : List.of("engine/A.class", "other/B.class")) {
        out.putNextEntry(new ZipEntry(name));
        out.write(1);
      }
    }
    var packaged = EngineChecksum.classFiles(jar, "engine/");

    assertThat(EngineChecksum.classFiles(folder, "engine/")).isEqualTo(packaged);
    Files.write(file, new byte[] {2});
    assertThat(EngineChecksum.classFiles(folder, "engine/")).isNotEqualTo(packaged);
    assertThat(EngineChecksum.VALUE).isNotZero();
  }
}
