package io.sentinelha.core.discovery;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.sentinelha.core.cluster.PodLabels;
import io.sentinelha.core.engine.SupervisorView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the Kubernetes master label on the right pod. It moves the label as soon as the supervisor
 * sees a new master, and rechecks periodically because a recreated pod has no label.
 */
public final class PodLabeller implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("sentinel");
  private static final long CHECK_MILLIS = 20;
  private static final Duration RECHECK = Duration.ofSeconds(5);
  private static final Duration RETRY = Duration.ofMillis(500);

  private final PodLabelClient pods;
  private final Supplier<SupervisorView> view;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("pod-labels", true));
  private List<PodLabelClient.Master> tried = List.of();
  private long dueNanos = System.nanoTime();
  private String lastFailure = "";

  public PodLabeller(PodLabels settings, Supplier<SupervisorView> view) {
    this.pods = new PodLabelClient(settings);
    this.view = view;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // It ends with its thread.
  public void start() {
    thread.scheduleWithFixedDelay(this::check, 0, CHECK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void check() {
    // Until a leader has saved the new address, its view has the new epoch with the old one.
    List<PodLabelClient.Master> masters =
        view.get().primaries().values().stream()
            .filter(p -> p.heldBackBy().isEmpty())
            .filter(p -> !p.isFailingOver() || !p.address().equals(p.node().address()))
            .map(p ->
                new PodLabelClient.Master(p.name(), p.address().host(), p.configEpoch().value()))
            .toList();
    if (masters.isEmpty() || (masters.equals(tried) && System.nanoTime() - dueNanos < 0)) {
      return;
    }
    tried = masters;
    dueNanos = System.nanoTime() + (label(masters) ? RECHECK : RETRY).toNanos();
  }

  private boolean label(List<PodLabelClient.Master> masters) {
    try {
      boolean isDone = pods.label(masters);
      lastFailure = "";
      return isDone;
    } catch (IOException | RuntimeException e) {
      String failure = String.valueOf(e.getMessage());
      if (!failure.equals(lastFailure)) {
        log.warn("kubernetes-label-pods: the master's pod cannot be labelled: {}", failure);
      }
      lastFailure = failure;
      return false;
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
