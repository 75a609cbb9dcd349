package io.sentinelha.it.durability;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Ports;
import io.sentinelha.it.Resources;
import io.sentinelha.it.SmallDisk;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A supervisor with a full disk never reports a vote or a change that it could not save. */
@SharesCores
class FullDiskTest {

  private static final String FIRST = CompetingCandidates.candidate(1);
  private static final String SECOND = CompetingCandidates.candidate(2);

  @TempDir Path directory;

  @RegisterExtension final Resources resources = new Resources();
  private SmallDisk disk;
  private VoterProcess voter;

  @BeforeEach
  void fillTheDiskAfterOneVote() throws Exception {
    disk = new SmallDisk(directory.resolve("disk"), 64);
    resources.<AutoCloseable>add(disk::unmount);
    disk.mount();
    List<Integer> ports = Ports.free(2);
    voter = VoterProcess.start(disk.directory(), directory, ports.get(0), ports.get(1));
    resources.add(voter);
    voter.awaitReady();
    assertThat(ask(5, FIRST)).isEqualTo(new ReportedVote(FIRST, 5));
    until(
        "the configuration has the vote",
        () -> Files.readString(voter.conf()).contains("current-epoch 5"));
    voter.call("SENTINEL", "FLUSHCONFIG"); // No write is under way after this.
    Files.delete(votes());
    disk.fillAll();
  }

  private Path votes() {
    return voter.conf().resolveSibling("sentinel.conf.votes");
  }

  @Test
  void voteThatCannotBeSavedIsNotClaimed() throws Exception {
    byte[] file = Files.readAllBytes(voter.conf());

    assertThat(ask(6, FIRST)).isEqualTo(new ReportedVote(ReportedVote.NO_CANDIDATE, 5));
    assertThat(ask(6, SECOND)).isEqualTo(new ReportedVote(ReportedVote.NO_CANDIDATE, 5));
    assertThat(ask(5, SECOND).epoch()).as("the earlier vote").isEqualTo(5);

    assertThat(voter.log()).contains("-state-save-failed", "No space left");
    assertThat(voter.conf()).as("the old file").hasBinaryContent(file);
  }

  @Test
  void settingThatCannotBeSavedIsAnsweredWithAnError() throws Exception {
    try (RespClient client = voter.connect()) {
      RespValue reply = client.call("SENTINEL", "SET", VoterProcess.MASTER, "quorum", "1");
      assertThat(reply).isInstanceOf(RespValue.ErrorReply.class);
    }
  }

  @Test
  void voterRecoversWhenSpaceIsFreed() throws Exception {
    assertThat(ask(6, FIRST).hasCandidate()).isFalse();

    disk.free();
    until("it votes again", () -> ask(6, SECOND).hasCandidate());
    ReportedVote given = ask(6, SECOND);
    assertThat(given.epoch()).isEqualTo(6);
    assertThat(voter.savedEpoch()).isEqualTo(6);
    until("the recovery is logged", () -> voter.log().contains("+state-saved"));

    voter.kill();
    voter.restart();
    voter.awaitReady();
    assertThat(ask(6, CompetingCandidates.candidate(3)))
        .isEqualTo(new ReportedVote(ReportedVote.NO_CANDIDATE, 6));
    assertThat(ask(7, SECOND)).isEqualTo(new ReportedVote(SECOND, 7));
  }

  @Test
  void reservedSpaceIsEnoughForTheVotesOfAFailover() throws Exception {
    disk.free();
    until("it votes again", () -> ask(6, SECOND).hasCandidate());
    assertThat(votes()).exists();
    disk.fill();

    for (int epoch = 7; epoch < 12; epoch++) {
      assertThat(ask(epoch, FIRST)).isEqualTo(new ReportedVote(FIRST, epoch));
    }
    assertThat(voter.savedEpoch()).isEqualTo(11);
    assertThat(voter.call("SENTINEL", "FLUSHCONFIG")).isEqualTo("OK");
    assertThat(voter.conf()).content().contains("current-epoch 11");
  }

  @Test
  void voterThatWasKilledOnAFullDiskComesUpWithWhatItHadSaved() throws Exception {
    String id = voter.id();
    assertThat(ask(6, FIRST).hasCandidate()).isFalse();

    voter.kill();
    voter.restart();
    voter.awaitReady();

    assertThat(voter.id()).isEqualTo(id);
    assertThat(ask(5, SECOND)).isEqualTo(new ReportedVote(ReportedVote.NO_CANDIDATE, 5));
  }

  private ReportedVote ask(long epoch, String candidate) throws IOException {
    try (RespClient client = voter.connect()) {
      return voter.ask(client, epoch, candidate);
    }
  }
}
