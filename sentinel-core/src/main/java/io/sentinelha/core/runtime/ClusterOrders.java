package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.Engine;
import io.sentinelha.core.membership.Membership;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Applies SENTINEL MONITOR, REMOVE and SET to all cluster members through the shared settings. It
 * validates each command first; script options stay local.
 */
final class ClusterOrders {

  private static final Set<String> LOCAL = Set.of("notification-script", "client-reconfig-script");

  private final Membership membership;
  private final Supplier<SupervisorView> view;
  private final Consumer<Event> engine;

  ClusterOrders(Membership membership, Supplier<SupervisorView> view, Consumer<Event> engine) {
    this.membership = membership;
    this.view = view;
    this.engine = engine;
  }

  /** Whether this type of command can apply to the whole cluster. */
  static boolean isForAll(Event order) {
    return order instanceof Event.Monitor
        || order instanceof Event.Remove
        || order instanceof Event.Set;
  }

  /** Proposes a command to the cluster; false if the local engine must handle it instead. */
  boolean take(Event order, Consumer<Reply> then) {
    Consumer<Membership.Outcome> done =
        outcome -> then.accept(outcome.error().<Reply>map(Reply.Refused::new).orElse(Reply.OK));
    if (order instanceof Event.Monitor monitor && refusal(monitor, List.of()).isEmpty()) {
      membership.monitor(monitor, done);
      return true;
    }
    if (order instanceof Event.Remove remove && isWatched(remove.name())) {
      membership.remove(remove.name(), done);
      return true;
    }
    if (!(order instanceof Event.Set set) || !isWatched(set.name())) {
      return false;
    }
    // The engine would apply the options before an invalid one, and diverge from the other members.
    Optional<Reply> refusal = refusal(set, List.of(set.name()));
    refusal.ifPresent(then);
    return refusal.isPresent() || set(set, done);
  }

  private boolean set(Event.Set order, Consumer<Membership.Outcome> done) {
    List<String> shared = new ArrayList<>();
    List<String> local = new ArrayList<>();
    List<String> words = order.options();
    for (int i = 0; i + 1 < words.size(); i += 2) {
      boolean renames = words.get(i).equalsIgnoreCase("rename-command");
      boolean isLocal = LOCAL.contains(words.get(i).toLowerCase(Locale.ROOT));
      (isLocal ? local : shared).addAll(words.subList(i, i + (renames ? 3 : 2)));
      i += renames ? 1 : 0;
    }
    if (shared.isEmpty()) {
      return false;
    }
    if (!local.isEmpty()) {
      engine.accept(new Event.Set(0, order.name(), local));
    }
    membership.set(new Event.Set(0, order.name(), shared), done);
    return true;
  }

  private boolean isWatched(String name) {
    return view.get().primaries().containsKey(name);
  }

  /** Validates the command by running it on a throwaway engine. */
  private Optional<Reply> refusal(Event order, List<String> watched) {
    SupervisorView now = view.get();
    List<DurableState.Primary> primaries = new ArrayList<>();
    now.primaries()
        .forEach(
            (name, primary) -> {
              if (watched.isEmpty() || watched.contains(name)) {
                primaries.add(
                    new DurableState.Primary(
                        name,
                        primary.node().address(),
                        Epoch.ZERO,
                        Epoch.ZERO,
                        primary.settings(),
                        List.of(),
                        List.of()));
              }
            });
    DurableState state = new DurableState(now.myId(), Epoch.ZERO, now.identity(), primaries);
    Engine trial = new Engine(state, 0, new SplittableRandom(), 0);
    return trial.step(0, order).stream()
        .filter(Effect.Answer.class::isInstance)
        .map(effect -> ((Effect.Answer) effect).reply())
        .filter(Reply.Refused.class::isInstance)
        .findFirst();
  }
}
