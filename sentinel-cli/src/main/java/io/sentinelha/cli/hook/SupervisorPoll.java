package io.sentinelha.cli.hook;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Instance;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.cli.client.SupervisorReply;
import io.sentinelha.resp.RespValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Puts a question to a group's supervisors, until a majority gives the same answer. It contacts all
 * at once, so that machines that are off cost one timeout at most. It then asks one at a time,
 * because a question can start a switchover.
 */
final class SupervisorPoll {

  /**
   * @param witness a supervisor of the majority, if there is one
   */
  record Result(Tally tally, Optional<SupervisorClient> witness) {}

  private sealed interface Contact {}

  private record Reached(SupervisorClient supervisor, String id, List<SupervisorClient> peers)
      implements Contact {}

  private record Failed(String reason) implements Contact {}

  /** What became of a question. Only the asking thread touches the tally. */
  private interface Outcome {
    void addTo(Tally tally);
  }

  private static final long WATCH_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final String master;
  private final Map<String, SupervisorClient> supervisors = new LinkedHashMap<>();
  private final int named;

  SupervisorPoll(SupervisorClient target, String master) {
    this.master = master;
    target.named().forEach(supervisor -> supervisors.put(supervisor.address(), supervisor));
    named = supervisors.size();
  }

  Result ask(List<String> question) throws InterruptedException {
    BlockingQueue<Contact> contacts = new LinkedBlockingQueue<>();
    supervisors.values().forEach(supervisor -> contact(supervisor, contacts));
    Tally tally = new Tally(named);
    for (int done = 0; tally.dependsOn(supervisors.size() - done); done++) {
      Contact contact = contacts.take();
      if (contact instanceof Failed failed) {
        tally.addFailure(failed.reason);
      } else if (contact instanceof Reached reached) {
        for (SupervisorClient peer : reached.peers) {
          if (supervisors.putIfAbsent(peer.address(), peer) == null) {
            contact(peer, contacts);
          }
        }
        tally.addPeerCount(reached.peers.size());
        ask(reached, question, tally);
        if (!tally.answer().isEmpty()) {
          return new Result(tally, Optional.of(reached.supervisor));
        }
      }
    }
    return new Result(tally, Optional.empty());
  }

  private void contact(SupervisorClient supervisor, BlockingQueue<Contact> contacts) {
    inBackground(() -> contacts.add(identify(supervisor)));
  }

  private static void inBackground(Runnable task) {
    Thread thread = new Thread(task, "hook-contact");
    thread.setDaemon(true);
    thread.start();
  }

  private Contact identify(SupervisorClient supervisor) {
    try (SupervisorConnection connection = supervisor.open()) {
      List<Instance> peers = connection.request(List.of("SENTINELS", master)).instances();
      return new Reached(
          supervisor,
          connection.request(List.of("MYID")).text(),
          peers.stream().map(peer -> supervisor.at(peer.address())).toList());
    } catch (RuntimeException e) {
      // Whatever it is, the waiting thread must get a result.
      return new Failed(String.valueOf(e.getMessage()));
    }
  }

  private void ask(Reached reached, List<String> question, Tally tally) {
    CompletableFuture<Outcome> outcome =
        CompletableFuture.supplyAsync(
            () -> answer(reached, question), SupervisorPoll::inBackground);
    inBackground(() -> watch(reached.supervisor, outcome));
    outcome.join().addTo(tally);
  }

  /**
   * An answer can take as long as a switchover, so a machine that goes off must be noticed apart.
   */
  private void watch(SupervisorClient supervisor, CompletableFuture<Outcome> outcome) {
    for (LockSupport.parkNanos(WATCH_NANOS);
        !outcome.isDone();
        LockSupport.parkNanos(WATCH_NANOS)) {
      if (identify(supervisor) instanceof Failed failed) {
        outcome.complete(tally -> tally.addFailure(failed.reason));
      }
    }
  }

  private static Outcome answer(Reached reached, List<String> question) {
    try (SupervisorConnection connection =
        reached.supervisor.open(SupervisorClient.FORECAST_TIMEOUT)) {
      SupervisorReply reply =
          connection.send(Stream.concat(Stream.of("SENTINEL"), question.stream()).toList());
      if (reply.isUnknownSubcommand()) {
        return tally -> tally.addRedisSentinel(reached.id, reached.supervisor.address());
      }
      if (reply.isError("TRYAGAIN ")) {
        return tally ->
            tally.addUndecided(reached.id, reply.text().substring("TRYAGAIN ".length()));
      }
      connection.requireSuccess(reply);
      List<String> vote =
          reply.value() instanceof RespValue.Array ? reply.texts() : List.of(reply.text());
      return tally -> tally.addVote(reached.id, vote);
    } catch (CommandFailedException e) {
      // A supervisor that is only busy answers a later question.
      return e.status() == CommandFailedException.FAILED
          ? tally -> tally.addUndecided(reached.id, e.text())
          : tally -> tally.addFailure(e.text());
    }
  }
}
