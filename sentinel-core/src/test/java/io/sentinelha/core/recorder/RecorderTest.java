package io.sentinelha.core.recorder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.SlowWrite;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.quorum.Epoch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a recording contains, and that it never contains passwords. */
final class RecorderTest {

  private static final String VERSION = "1.2.3";

  @TempDir private Path folder;

  private ReplayReport replay() throws IOException {
    return Replay.run(folder, Optional.empty(), VERSION, Replay.Listener.NONE);
  }

  @Test
  void aReplayHasTheSameEffectsAtEveryStep() throws IOException {
    List<String> then;
    try (RecordedEngineFixture flight = RecordedEngineFixture.into(folder)) {
      flight.fly(60_000);
      then = flight.announced();
    }
    CollectingListener now = new CollectingListener();
    ReplayReport report = Replay.run(folder, Optional.empty(), VERSION, now);

    assertThat(report.difference()).isEmpty();
    assertThat(report.problems()).isEmpty();
    assertThat(report.notes()).isEmpty();
    assertThat(report.compared()).isGreaterThan(100);
    assertThat(now.announcements).isEqualTo(then).anyMatch(line -> line.startsWith("+sdown"));
  }

  @Test
  void theDirectoryStaysWithinItsLimitAndCanBeReplayed() throws IOException {
    try (RecordedEngineFixture flight = RecordedEngineFixture.into(folder, 1)) {
      flight.fly(12_000_000);
    }
    long size = 0;
    for (Path file : SegmentDirectory.list(folder)) {
      size += Files.size(file);
    }
    assertThat(size).isLessThanOrEqualTo(1 << 20).isGreaterThan(1 << 19);
    assertThat(folder.resolve("segment-00000001.rec")).doesNotExist();

    ReplayReport report = replay();
    assertThat(report.isFaithful()).as(report.toString()).isTrue();
    assertThat(report.checkpoints()).isEqualTo(report.segments() - 1).isPositive();
    String last = Long.toString(SegmentDirectory.number(SegmentDirectory.list(folder).get(5)));
    assertThat(Replay.run(folder, Optional.of(last), VERSION, Replay.Listener.NONE))
        .satisfies(r -> assertThat(r.isFaithful()).isTrue())
        .satisfies(r -> assertThat(r.segments()).isLessThan(report.segments()));
  }

  @Test
  void filesAreForTheOwnerAlone() throws IOException {
    Path inside = folder.resolve("made/here");
    try (RecordedEngineFixture flight = RecordedEngineFixture.into(inside)) {
      flight.fly(1_000);
    }
    assertThat(Files.getPosixFilePermissions(inside))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    assertThat(Files.getPosixFilePermissions(SegmentDirectory.list(inside).get(0)))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void noPasswordIsEverInIt() throws IOException {
    try (RecordedEngineFixture flight =
        RecordedEngineFixture.withPassword(folder, "pw-of-the-start")) {
      flight.fly(2_000);
      flight.feed(new Event.Set(1, "p", List.of("AUTH-PASS", "pw-of-set", "auth-user", "bob")));
      flight.feed(new Event.Set(2, "p", List.of("auth-pass", "8675309123")));
      flight.feed(new Event.Set(2, "p", List.of("promotion-order", "offset")));
      flight.feed(new Event.Set(2, "p", List.of("auth-pass", "pw-\u0001control")));
      flight.feed(new Event.Set(3, "p", List.of("nosuch", "auth-pass", "pw-misplaced")));
      flight.feed(new Event.Set(4, "p", List.of("auth-pss", "pw-typo")));
      flight.feed(new Event.Set(4, "p", List.of("auth-pss", "8675309123")));
      flight.feed(new Event.Set(4, "p", List.of("write-safety", "pw-for-a-word")));
      flight.feed(new Event.Set(4, "p", List.of("client-reconfig-script", "/bin/true")));
      flight.feed(new Event.Set(4, "p", List.of("pw-wrong-place", "3")));
      flight.feed(new Event.Set(4, "p", List.of("quorum", "pw-for-a-number")));
      flight.feed(
          new Event.ChangeIdentity(
              4,
              Optional.empty(),
              Optional.empty(),
              Optional.of("eve"),
              Optional.of("pw-of-peers"),
              Optional.empty(),
              Optional.empty()));
      flight.fly(2_000);
      flight.feed(new Event.Set(5, "p", List.of("auth-pass", "")));
      flight.fly(2_000);
    }
    for (Path file : SegmentDirectory.list(folder)) {
      assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
          .contains("redacted:")
          .doesNotContain("pw-", "8675309123");
    }
    ReplayReport report = replay();
    assertThat(report.isFaithful()).as(report.toString()).isTrue();
  }

  @Test
  void aDirectoryBelongsToOneRecorder() throws IOException {
    try (RecordedEngineFixture flight = RecordedEngineFixture.into(folder)) {
      flight.fly(10);
      assertThatThrownBy(() -> RecordedEngineFixture.into(folder))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("another supervisor records into it")
          .hasMessageContaining(folder.toString());
    }
    try (RecordedEngineFixture again = RecordedEngineFixture.into(folder)) {
      again.fly(1_000);
    }
    ReplayReport report = replay();
    assertThat(report.isFaithful()).isTrue();
    assertThat(report.notes()).singleElement().asString().contains("restarted");
  }

  @Test
  void aFileInPlaceOfTheDirectoryIsRefused() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");
    assertThatThrownBy(() -> RecordedEngineFixture.into(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(file.toString())
        .hasMessageContaining("--record needs a directory");
  }

  @Test
  void aLimitThatCannotHoldTheStateStopsTheRecorderAndNothingElse() throws IOException {
    try (RecordedEngineFixture flight = RecordedEngineFixture.withMasters(folder, 1, 2_000)) {
      flight.fly(1_000);
      assertThat(flight.announced()).isNotEmpty();
      assertThat(flight.dropped()).isPositive();
    }
    assertThat(SegmentDirectory.list(folder)).isEmpty();
  }

  @Test
  void droppedEventsAreReported() throws IOException {
    try (RecordedEngineFixture flight = RecordedEngineFixture.into(folder, 1)) {
      flight.fly(1_000);
      // More than a segment may hold in one record.
      flight.feed(new Event.HelloTold("x".repeat(1 << 16)));
      flight.fly(1_000);
      assertThat(flight.dropped()).isEqualTo(1);
    }
    ReplayReport report = replay();
    assertThat(report.isFaithful()).as(report.toString()).isTrue();
    assertThat(report.dropped()).isEqualTo(1);
    assertThat(report.notes())
        .singleElement()
        .asString()
        .contains(
            "1 events before it were not recorded (the disk was slow, or they were too large: the"
                + " log says which)");
  }

  @Test
  void closeWaitsForASlowWriteButAnEmergencyExitDoesNot() throws Exception {
    SlowWrite write = new SlowWrite();
    Recorder recorder =
        Recorder.open(
            new Recorder.Settings(folder, 1), "1.2.3", bytes -> write.block(), events -> {});
    DurableState state =
        new DurableState("a".repeat(40), Epoch.ZERO, DurableState.Identity.DEFAULT, List.of());
    recorder.step(new SupervisorEngine(state, 26379, recorder.random(), 0), 0, new Event.Started());

    recorder.closeBeforeExit();
    write.assertAwaitedBy(recorder::close);
  }
}
