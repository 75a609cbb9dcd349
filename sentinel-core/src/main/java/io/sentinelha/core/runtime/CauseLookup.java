package io.sentinelha.core.runtime;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.history.FailoverHistory;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Asks the peers what only the leader of a failover knows, such as the cause of a switchover and
 * the reason for its choice. Neither a vote request nor a hello message has a field for those.
 */
final class CauseLookup implements AutoCloseable {

  /** After a restart, the links to the peers may not be open yet. */
  private static final int ROUNDS = 10;

  private static final long ROUND_MILLIS = 500;

  private final Supplier<SupervisorView> view;
  private final NodeProbe probe;
  private final FailoverHistory history;
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1,
          new DefaultThreadFactory("failover-causes", true),
          new ThreadPoolExecutor.DiscardPolicy());

  /** The ids of the attempts that are being looked up. */
  private final Set<String> wanted = new HashSet<>();

  CauseLookup(Supplier<SupervisorView> view, NodeProbe probe, FailoverHistory history) {
    this.view = view;
    this.probe = probe;
    this.history = history;
  }

  /** Call it after the record was added to the history. Does not block. */
  void recorded(Account account) {
    boolean isIncomplete =
        account.cause() == Account.Cause.UNSEEN
            || (account.outcome() == Account.Outcome.SWITCHED && account.verdicts().isEmpty());
    if (isIncomplete && account.outcome() != Account.Outcome.UNDER_WAY) {
      thread.execute(() -> {
        if (wanted.add(account.id())) {
          // Not yet: the leader may hold the clients' writes until the peers have replied.
          askAfter(Timings.PROPAGATION, account, ROUNDS);
        }
      });
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // It ends with its thread.
  private void askAfter(long millis, Account account, int roundsLeft) {
    thread.schedule(() -> ask(account, roundsLeft), millis, TimeUnit.MILLISECONDS);
  }

  private void ask(Account account, int roundsLeft) {
    if (roundsLeft == 0 || !wanted.contains(account.id())) {
      wanted.remove(account.id());
      return;
    }
    List<String> request = List.of("SENTINEL", "EXPLAIN", account.primary(), account.id());
    for (Endpoint peer : peers(account.primary())) {
      probe.send(peer, request, reply -> thread.execute(() -> answered(account.id(), reply)));
    }
    askAfter(ROUND_MILLIS, account, roundsLeft - 1);
  }

  /** A Redis Sentinel among them answers with an error, which is ignored. */
  private List<Endpoint> peers(String name) {
    return Optional.ofNullable(view.get().primaries().get(name)).stream()
        .flatMap(master -> master.peers().stream())
        .map(PeerView::address)
        .toList();
  }

  private void answered(String id, Optional<List<String>> reply) {
    if (reply.isPresent() && history.adopt(id, String.join("", reply.get()))) {
      wanted.remove(id);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
