package io.sentinelha.it.durability;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Standalone;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a supervisor repeatedly while candidates request its vote. {@code -Dkills=200} sets the
 * number of kills, and {@code -Dkills.seed=N} changes the random choices.
 */
@SharesCores
class KilledVoterTest {

  private static final int KILLS = Soak.count("kills", 8, 200);
  private static final long SEED = Long.getLong("kills.seed", 1);

  /** On average, one in this many kills happens during startup. */
  private static final int STARTS_PER_EARLY_KILL = 5;

  private static final int LONGEST_START_MILLIS = 1_500;
  private static final int LONGEST_LIFE_MILLIS = 300;
  private static final int VOTES_ASKED_AGAIN = 3;

  @TempDir Path directory;

  @Test
  void voterThatIsKilledNeverGivesTwoVotesInOneEpochNorForgetsOne(TestReporter reporter)
      throws Exception {
    SplittableRandom random = new SplittableRandom(SEED);
    VoteAudit witness = new VoteAudit();
    int port = Ports.free(1).get(0);
    int early = 0;
    try (ServerProcess master = Standalone.redis(directory.resolve("master"));
        HelloEpochChecker hellos = HelloEpochChecker.listen(master.port, witness);
        VoterProcess voter = VoterProcess.start(directory, directory, port, master.port)) {
      voter.awaitReady();
      String id = voter.id();
      for (int kill = 1; kill <= KILLS; kill++) {
        boolean isEarly = random.nextInt(STARTS_PER_EARLY_KILL) == 0;
        if (isEarly) {
          early++;
          kill(voter, random.nextInt(LONGEST_START_MILLIS));
        } else {
          voter.awaitReady();
          assertThat(voter.id()).isEqualTo(id);
          askAgain(voter, witness);
          long before = witness.votes();
          CompetingCandidates canvass = CompetingCandidates.begin(voter, witness, random);
          until("a vote", () -> witness.votes() > before);
          kill(voter, random.nextInt(LONGEST_LIFE_MILLIS));
          canvass.awaitEnd();
        }
        witness.recordCurrentEpoch("file after kill " + kill, voter.savedEpoch());
        assertThat(witness.contradictions()).as("kill %d, seed %d", kill, SEED).isEmpty();
        voter.restart();
      }
      voter.awaitReady();
      askAgain(voter, witness);
      hellos.awaitAnother();
      assertThat(witness.contradictions()).as("after the last kill, seed %d", SEED).isEmpty();
      reporter.publishEntry(
          "%d kills, %d of them at start; %d answers, %d epochs with a vote, %d hellos; seed %d"
              .formatted(KILLS, early, witness.answers(), witness.votes(), hellos.count(), SEED));
      assertThat(witness.votes()).as("votes received").isGreaterThanOrEqualTo(KILLS - early);
    }
  }

  /** A new candidate requests the votes that others received before the kill. */
  private static void askAgain(VoterProcess voter, VoteAudit witness) throws IOException {
    try (RespClient client = voter.connect()) {
      for (long epoch : witness.latestVotes(VOTES_ASKED_AGAIN).keySet()) {
        witness.recordAfterRestart(
            epoch, voter.ask(client, epoch, CompetingCandidates.candidate(99)));
      }
    }
  }

  private static void kill(VoterProcess voter, int millis) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(millis); // Randomizes the moment of the kill.
    voter.kill();
  }
}
