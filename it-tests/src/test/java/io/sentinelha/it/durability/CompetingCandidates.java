package io.sentinelha.it.durability;

import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Simulated candidates that request votes from one supervisor concurrently until it dies. At
 * random, one of them starts a new epoch, in which the others then compete.
 */
final class CompetingCandidates {

  private static final int CANDIDATES = 4;
  private static final int REQUESTS_PER_NEW_EPOCH = 6;

  private final VoterProcess voter;
  private final VoteAudit witness;
  private final AtomicLong epoch;
  private final List<Thread> threads = new ArrayList<>();

  private CompetingCandidates(VoterProcess voter, VoteAudit witness) {
    this.voter = voter;
    this.witness = witness;
    // Start in the epoch of the last vote, so that another candidate tries to get a second one.
    this.epoch = new AtomicLong(Math.max(1, witness.highestEpoch()));
  }

  static CompetingCandidates begin(VoterProcess voter, VoteAudit witness, SplittableRandom random) {
    CompetingCandidates canvass = new CompetingCandidates(voter, witness);
    for (int i = 0; i < CANDIDATES; i++) {
      String id = candidate(i);
      SplittableRandom chance = random.split();
      canvass.threads.add(new Thread(() -> canvass.ask(id, chance), "candidate-" + i));
    }
    canvass.threads.forEach(Thread::start);
    return canvass;
  }

  static String candidate(int number) {
    return "%040x".formatted(0xca0 + number);
  }

  private void ask(String id, SplittableRandom chance) {
    try (RespClient client = voter.connect()) {
      while (true) {
        boolean isNew = chance.nextInt(REQUESTS_PER_NEW_EPOCH) == 0;
        long wanted = isNew ? epoch.incrementAndGet() : epoch.get();
        witness.recordVote(voter.ask(client, wanted, id));
      }
    } catch (IOException e) {
      assert !Thread.currentThread().isInterrupted()
          : "a candidate stops only when the supervisor dies";
    }
  }

  /** Waits until every candidate has lost its connection. */
  void awaitEnd() throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
