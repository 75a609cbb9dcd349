package io.sentinelha.core.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Recordings of real failovers in every format. Where there is a second segment, its checkpoint
 * follows the failover, and it has SENTINEL SET commands.
 */
final class ReleasedRecordingTest {

  private final CollectingListener listing = new CollectingListener();

  private static Path recording(String name) throws URISyntaxException {
    var resource = ReleasedRecordingTest.class.getResource("released/" + name);
    return Path.of(Objects.requireNonNull(resource).toURI());
  }

  private ReplayReport list(String name) throws IOException, URISyntaxException {
    return Replay.list(recording(name), Optional.empty(), listing);
  }

  @ParameterizedTest
  @CsvSource({"0814b44, 528", "0814b44-jdk25, 145", "fba73d48, 164", "format-3, 185"})
  void everyInputIsListed(String name, int inputs) throws Exception {
    assertThat(list(name).problems()).isEmpty();
    assertThat(listing.inputs)
        .hasSize(inputs)
        .startsWith("Started {}")
        .contains("PingAnswered {'link':1,'attempt':1,'reply':'PONG'}")
        .anyMatch(line -> line.matches("ChannelClosed .*'cause':'REFUSED'.*"));
  }

  @ParameterizedTest
  @CsvSource({"0814b44, 528", "fba73d48, 164"})
  void aReplayOfFormat1Or2ListsTheInputsInstead(String name, int inputs) throws Exception {
    ReplayReport report = Replay.run(recording(name), Optional.empty(), "0.1.0-SNAPSHOT", listing);

    assertThat(report.isFaithful()).isTrue();
    assertThat(report.compared()).isZero();
    assertThat(report.listed()).isEqualTo(report.segments());
    assertThat(report.notes()).anyMatch(note -> note.contains("not replayed"));
    assertThat(listing.inputs).hasSize(inputs);
    assertThat(listing.announcements).isEmpty();
  }

  @Test
  void aPasswordOfDigitsThatFormat1RecordedIsNotListed() throws Exception {
    Path segment = recording("0814b44-jdk25").resolve("segment-00000002.rec");
    assertThat(Files.readString(segment, StandardCharsets.ISO_8859_1)).contains("8675309123");

    list("0814b44-jdk25");

    assertThat(listing.inputs)
        .noneMatch(line -> line.contains("8675309123"))
        .anyMatch(line -> line.contains("['parallel-syncs','3','auth-pass','redacted']"));
  }

  @Test
  void inputsThatFormat2AddedAreListed() throws Exception {
    list("fba73d48");

    assertThat(listing.inputs)
        .anyMatch(
            line -> line.matches("PauseFailovers .*'new switch in the primary data centre'}"));
  }

  @Test
  void aLosslessFailoverOfRelease140IsListedWhole() throws Exception {
    assertThat(list("1.4.0-redis").problems()).isEmpty();
    assertThat(listing.inputs).hasSize(754);
    assertThat(listing.announcements)
        .hasSize(30)
        .containsSubsequence(
            "+slave-detached slave 127.0.0.1:6381 127.0.0.1 6381 @ mymaster 127.0.0.1 6379",
            "+switch-master mymaster 127.0.0.1 6379 127.0.0.1 6381");
  }

  @Test
  void format3HoldsWhatWasAnnounced() throws Exception {
    list("format-3");

    assertThat(listing.announcements)
        .hasSize(25)
        .containsSubsequence(
            "+sdown master m 127.0.0.1 38563", "+switch-master m 127.0.0.1 38563 127.0.0.1 43831");
  }
}
