package io.sentinelha.server.replication.master;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.ShutdownDelay;
import io.sentinelha.server.engine.ShutdownTask.ShutdownOptions;
import io.sentinelha.server.observe.InfoText;
import io.sentinelha.server.replication.master.SupervisorTracker.Supervisor;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a master's shutdown until its supervisors have promoted a replica, so that no write is
 * lost and clients need not wait for failure detection. Supervisors are asked one at a time,
 * because some may not support the request. A supervisor can ask for time while the replicas are
 * not ready. If none succeeds, the shutdown proceeds normally.
 */
public final class ShutdownHandover implements ShutdownDelay {

  private static final Logger log = LoggerFactory.getLogger(ShutdownHandover.class);

  /** A supervisor that accepts the request publishes a hello within this time. */
  private static final long ANSWER_MILLIS = 1_000;

  /** It then has this long to win the election and pause writes. */
  private static final long ELECTION_MILLIS = 3_000;

  private final DataEngine engine;
  private final ReplicationSettings settings;
  private final SupervisorTracker supervisors;
  private final ConnectedReplicas replicas;
  private final ShutdownCatchUpWait catchUpWait;
  private final Set<String> asked = new HashSet<>();
  private @Nullable Runnable whenReady;
  private @Nullable Supervisor candidate;
  private boolean isUnderWay;
  private long askedAt;
  private long waitsUntil;
  private long endMillis;

  public ShutdownHandover(ReplicationContext parts, ShutdownCatchUpWait catchUpWait) {
    this.engine = parts.engine();
    this.settings = parts.settings();
    this.supervisors = new SupervisorTracker(engine.pubSub(), engine::now, this::onWaitRequest);
    this.replicas = parts.replicas();
    this.catchUpWait = catchUpWait;
  }

  @Override
  public boolean begin(ShutdownOptions requested, Runnable ready) {
    asked.clear();
    boolean isPossible =
        isEnabled()
            && !requested.force()
            && !engine.isReplica()
            && replicas.all().stream().anyMatch(ConnectedReplica::isOnline);
    if (!isPossible || !askNext()) {
      return catchUpWait.begin(ready);
    }
    whenReady = ready;
    waitsUntil = engine.now() + handoverMillis() / 2;
    endMillis = engine.now() + handoverMillis();
    return true;
  }

  private boolean isEnabled() {
    return settings.handOverOnShutdown.value() && settings.shutdownTimeout.value() > 0;
  }

  /** The other half of the timeout is kept for lagging replicas, in case the handover fails. */
  private long handoverMillis() {
    return 1000 * settings.shutdownTimeout.value() / 2;
  }

  /** Writes go on meanwhile. The time for the handover itself begins again. */
  private void onWaitRequest(String id) {
    if (whenReady != null
        && candidate != null
        && candidate.id().equals(id)
        && engine.now() < waitsUntil) {
      askedAt = engine.now();
      endMillis = askedAt + handoverMillis();
    }
  }

  /** The fields of INFO replication, for the supervisors. */
  public void info(InfoText line) {
    line.accept("hand_over_on_shutdown", isEnabled() ? 1 : 0);
    if (whenReady != null) {
      line.accept("hand_over_wait_milliseconds", Math.max(0, waitsUntil - engine.now()));
    }
  }

  private boolean askNext() {
    Optional<Supervisor> next =
        supervisors.areListening()
            ? supervisors.recent().stream().filter(s -> !asked.contains(s.id())).findFirst()
            : Optional.empty();
    next.ifPresent(this::ask);
    return next.isPresent();
  }

  private void ask(Supervisor supervisor) {
    log.info(
        "Handing over the master role of {} before shutdown: asking supervisor {}",
        supervisor.group(),
        supervisor.id());
    candidate = supervisor;
    askedAt = engine.now();
    isUnderWay = false;
    asked.add(supervisor.id());
    supervisors.requestHandover(supervisor);
  }

  /** Asks the next supervisor or gives up when a timeout expires. Runs every 100 ms. */
  public void check() {
    if (whenReady == null || candidate == null) {
      return;
    }
    boolean timedOut = engine.now() >= endMillis;
    if (engine.pause().isActive() && !timedOut) {
      isUnderWay = true;
      return;
    }
    long timeout =
        supervisors.hasHelloSince(candidate.id(), askedAt) ? ELECTION_MILLIS : ANSWER_MILLIS;
    boolean isRefused = isUnderWay || engine.now() >= askedAt + timeout;
    if (timedOut || (isRefused && !askNext())) {
      log.warn("No supervisor promoted a replica in time; shutting down without a handover");
      proceed();
    }
  }

  /** Continues the shutdown once this server has become a replica. */
  public void changedRole(boolean isReplica) {
    if (isReplica && whenReady != null) {
      log.info("Another server is the master now");
      engine.scheduler().after(0, this::proceed); // Not inside the command that changed the role.
    }
  }

  private void proceed() {
    Runnable ready = whenReady;
    whenReady = null;
    if (ready != null && !catchUpWait.begin(ready)) {
      ready.run();
    }
  }

  @Override
  public void cancel() {
    whenReady = null;
    catchUpWait.cancel();
  }

  @Override
  public long millisLeft() {
    return whenReady == null ? catchUpWait.millisLeft() : Math.max(0, endMillis - engine.now());
  }
}
