package io.sentinelha.core.runtime;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link StrandedClients} for each replica that this supervisor has seen as a master. It has
 * its own thread, so that parsing a long client list does not delay the engine.
 */
final class DemotedMasterWatcher implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("sentinel");
  private static final long TICK_MILLIS = 125;

  private final Supplier<SupervisorView> view;
  private final NodeProbe probe;
  private final LongSupplier clock;
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1,
          new DefaultThreadFactory("demoted-masters", true),
          new ThreadPoolExecutor.DiscardPolicy());
  private final Map<Endpoint, StrandedClients> demoted = new HashMap<>();
  private final Set<Endpoint> masters = new HashSet<>();
  private final Set<Endpoint> logged = new HashSet<>();
  private @Nullable SupervisorView lastSeen;

  DemotedMasterWatcher(Supplier<SupervisorView> view, NodeProbe probe, LongSupplier clock) {
    this.view = view;
    this.probe = probe;
    this.clock = clock;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // It ends with its thread.
  void start() {
    thread.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  @SuppressWarnings("ReferenceEquality") // Comparing the contents would cost more than the scan.
  private void tick() {
    SupervisorView current = view.get();
    if (current == lastSeen && demoted.isEmpty()) {
      return;
    }
    lastSeen = current;
    Set<Endpoint> monitored = new HashSet<>();
    for (PrimaryView group : current.primaries().values()) {
      monitored.add(group.node().address());
      watch(group, group.node());
      for (NodeView replica : group.replicas()) {
        monitored.add(replica.address());
        watch(group, replica);
      }
    }
    demoted.keySet().retainAll(monitored);
    masters.retainAll(monitored);
    logged.retainAll(demoted.keySet());
  }

  private void watch(PrimaryView group, NodeView node) {
    Endpoint address = node.address();
    if (address.equals(group.address()) || node.reportedRole() == Role.PRIMARY) {
      masters.add(address);
      demoted.remove(address);
      return;
    }
    if (masters.remove(address)) {
      demoted.put(address, new StrandedClients(clock.getAsLong()));
    }
    StrandedClients clients = demoted.get(address);
    if (clients != null && !node.isDown()) {
      send(address, clients, clients.onTick(clock.getAsLong()));
    }
  }

  private void send(Endpoint node, StrandedClients clients, List<List<String>> commands) {
    if (!clients.equals(demoted.get(node))) {
      return; // The node was promoted or removed while a reply was pending.
    }
    if (commands.stream().anyMatch(command -> command.contains("KILL")) && logged.add(node)) {
      log.atInfo()
          .addKeyValue("node", node)
          .log("clients still write to a demoted master; disconnecting them whenever they do");
    }
    for (List<String> command : commands) {
      probe.send(
          node,
          command,
          reply ->
              thread.execute(
                  () -> send(node, clients, clients.onReply(clock.getAsLong(), command, reply))));
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
