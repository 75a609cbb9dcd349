package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.core.membership.Membership;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Applies SENTINEL MONITOR, REMOVE and SET to all cluster members through the shared settings. It
 * validates each command first; script options stay local.
 *
 * @param engine submits a request to this supervisor's engine alone
 */
record ClusterWideCommands(
    Membership membership,
    Supplier<SupervisorView> view,
    BiConsumer<LongFunction<Event>, Consumer<EngineReply>> engine) {

  private static final Set<String> LOCAL = Set.of("notification-script", "client-reconfig-script");

  /** Whether this type of command can apply to the whole cluster. */
  static boolean isClusterWide(Event event) {
    return event instanceof Event.Monitor
        || event instanceof Event.Remove
        || event instanceof Event.Set;
  }

  /** Proposes a command to the cluster; false if the local engine must handle it instead. */
  boolean propose(Event event, Consumer<EngineReply> then) {
    Consumer<Membership.Outcome> done = outcome -> then.accept(reply(outcome));
    if (event instanceof Event.Monitor monitor && refusal(monitor, List.of()).isEmpty()) {
      membership.monitor(monitor, done);
      return true;
    }
    if (event instanceof Event.Remove remove && isMonitored(remove.name())) {
      membership.remove(remove.name(), done);
      return true;
    }
    if (!(event instanceof Event.Set set) || !isMonitored(set.name())) {
      return false;
    }
    // The engine would apply the options before an invalid one, and diverge from the other members.
    Optional<EngineReply> refusal = refusal(set, List.of(set.name()));
    refusal.ifPresent(then);
    return refusal.isPresent() || set(set, then);
  }

  private static EngineReply reply(Membership.Outcome outcome) {
    return outcome.error().<EngineReply>map(EngineReply.Refused::new).orElse(EngineReply.OK);
  }

  private boolean set(Event.Set event, Consumer<EngineReply> then) {
    List<String> shared = new ArrayList<>();
    List<String> local = new ArrayList<>();
    List<String> args = event.options();
    for (int i = 0; i + 1 < args.size(); i += 2) {
      boolean renames = args.get(i).equalsIgnoreCase("rename-command");
      boolean isLocal = LOCAL.contains(args.get(i).toLowerCase(Locale.ROOT));
      (isLocal ? local : shared).addAll(args.subList(i, i + (renames ? 3 : 2)));
      i += renames ? 1 : 0;
    }
    if (shared.isEmpty()) {
      return false;
    }
    // The local options wait for the cluster's agreement, so that a refusal changes nothing.
    membership.set(
        new Event.Set(0, event.name(), shared),
        outcome -> {
          if (outcome.refusal().isEmpty() && !local.isEmpty()) {
            engine.accept(id -> new Event.Set(id, event.name(), local), then);
          } else {
            then.accept(reply(outcome));
          }
        });
    return true;
  }

  private boolean isMonitored(String name) {
    return view.get().primaries().containsKey(name);
  }

  /** Validates the command by running it on a throwaway engine. */
  private Optional<EngineReply> refusal(Event event, List<String> watched) {
    SupervisorView now = view.get();
    List<DurableState.Primary> masters = new ArrayList<>();
    now.primaries()
        .forEach((name, master) -> {
          if (watched.isEmpty() || watched.contains(name)) {
            masters.add(
                new DurableState.Primary(
                    name,
                    master.node().address(),
                    Epoch.ZERO,
                    Epoch.ZERO,
                    master.settings(),
                    List.of(),
                    List.of()));
          }
        });
    DurableState state = new DurableState(now.myId(), Epoch.ZERO, now.identity(), masters);
    SupervisorEngine trial = new SupervisorEngine(state, 0, new SplittableRandom(), 0);
    return trial.step(0, event).stream()
        .filter(Effect.Answer.class::isInstance)
        .map(effect -> ((Effect.Answer) effect).reply())
        .filter(EngineReply.Refused.class::isInstance)
        .findFirst();
  }
}
