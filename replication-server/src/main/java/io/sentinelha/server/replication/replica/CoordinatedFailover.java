package io.sentinelha.server.replication.replica;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.replication.master.ConnectedReplica;
import io.sentinelha.server.replication.master.ConnectedReplicas;
import io.sentinelha.server.replication.stream.ReplicaOfSetting.Master;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements Redis's FAILOVER command on the master. It pauses writes until the target replica has
 * caught up, then becomes its replica and promotes it with PSYNC FAILOVER.
 */
public final class CoordinatedFailover {

  private static final Logger log = LoggerFactory.getLogger(CoordinatedFailover.class);
  private static final long NEVER = 0;

  private enum State {
    NONE("no-failover"),
    WAITING("waiting-for-sync"),
    RUNNING("failover-in-progress"),
    /** This server is the target's replica, and its handshake must promote the target. */
    HANDING_OVER("failover-in-progress");

    private final String infoName;

    State(String infoName) {
      this.infoName = infoName;
    }
  }

  private final CommandServer server;
  private final ReplicationHistory history;
  private final ConnectedReplicas replicas;
  private final RoleManager upstream;
  private State state = State.NONE;
  private @Nullable Master target;
  private long endMillis = NEVER;
  private boolean force;

  CoordinatedFailover(
      CommandServer server,
      ReplicationHistory history,
      ConnectedReplicas replicas,
      RoleManager upstream) {
    this.server = server;
    this.history = history;
    this.replicas = replicas;
    this.upstream = upstream;
  }

  /** The value of {@code master_failover_state} in INFO. */
  public String state() {
    return state.infoName;
  }

  public boolean isActive() {
    return state != State.NONE;
  }

  boolean isHandingOver() {
    return state == State.HANDING_OVER;
  }

  private boolean isRunning() {
    return state == State.RUNNING || isHandingOver();
  }

  /** FAILOVER [TO host port [FORCE]] [ABORT] [TIMEOUT ms]. */
  public void failover(DataCall call) {
    Args args = call.args();
    if (args.count() == 2 && args.is(1, "ABORT")) {
      if (state == State.NONE) {
        throw CommandError.of("ERR No failover in progress.");
      }
      abort("Failover manually aborted");
      call.reply().ok();
      return;
    }
    long timeout = 0;
    boolean forced = false;
    Master wanted = null;
    for (int i = 1; i < args.count(); i++) {
      if (args.is(i, "TIMEOUT") && i + 1 < args.count() && timeout == 0) {
        timeout = args.number(++i);
        if (timeout <= 0) {
          throw CommandError.of("ERR FAILOVER timeout must be greater than 0");
        }
      } else if (args.is(i, "TO") && i + 2 < args.count() && wanted == null) {
        wanted = new Master(args.text(i + 1), port(args.number(i + 2)));
        i += 2;
      } else if (args.is(i, "FORCE") && !forced) {
        forced = true;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    check(wanted, forced, timeout);
    target = wanted;
    force = forced;
    endMillis = timeout == 0 ? NEVER : server.now() + timeout;
    state = State.WAITING;
    log.info("FAILOVER requested{}.", wanted == null ? "" : " to " + name(wanted));
    server.pause().hold(this);
    call.reply().ok();
  }

  private static int port(long number) {
    return (int) Math.max(0, Math.min(number, 65_536));
  }

  private void check(@Nullable Master wanted, boolean forced, long timeout) {
    if (state != State.NONE) {
      throw CommandError.of("ERR FAILOVER already in progress.");
    }
    if (upstream.master() != null) {
      throw CommandError.of("ERR FAILOVER is not valid when server is a replica.");
    }
    if (replicas.all().isEmpty()) {
      throw CommandError.of("ERR FAILOVER requires connected replicas.");
    }
    if (forced && (timeout == 0 || wanted == null)) {
      throw CommandError.of(
          "ERR FAILOVER with force option requires both a timeout and target HOST and IP are"
              + " specified.");
    }
    if (wanted != null) {
      ConnectedReplica replica =
          find(wanted)
              .orElseThrow(
                  () -> CommandError.of("ERR FAILOVER target HOST and PORT is not a replica."));
      if (!replica.isOnline()) {
        throw CommandError.of("ERR FAILOVER target replica is not online.");
      }
    }
  }

  private Optional<ConnectedReplica> find(Master wanted) {
    return replicas.all().stream()
        .filter(each -> each.ip().equals(wanted.host()) && each.port() == wanted.port())
        .findFirst();
  }

  private static String name(Master which) {
    return which.host() + ":" + which.port();
  }

  /** Proceeds once a replica has caught up or time is up. Runs every 100 ms and on each ACK. */
  public void check() {
    if (state != State.WAITING) {
      return;
    }
    Master wanted = target;
    if (endMillis != NEVER && server.now() >= endMillis) {
      if (force && wanted != null) {
        log.warn("Failover to {} time out exceeded, failing over.", name(wanted));
        run(wanted);
      } else {
        abort("Replica never caught up before timeout");
      }
      return;
    }
    for (ConnectedReplica replica : replicas.all()) {
      boolean isTarget = wanted == null || find(wanted).filter(replica::equals).isPresent();
      if (isTarget && replica.isOnline() && replica.acknowledged() == history.offset()) {
        Master found = new Master(replica.ip(), replica.port());
        target = found;
        log.info("Failover target {} is synced, failing over.", name(found));
        run(found);
        return;
      }
    }
  }

  private void run(Master to) {
    state = State.RUNNING;
    // Defer the role change: the caller may be processing this replica's ACK.
    server.scheduler().after(0, () -> replicateFrom(to));
  }

  private void replicateFrom(Master to) {
    if (isRunning()) {
      upstream.replicateFrom(to, false);
      state = State.HANDING_OVER;
    }
  }

  /** This server is a master again, so no later handshake may promote its peer. */
  void onPromotion() {
    if (isHandingOver()) {
      state = State.RUNNING;
    }
  }

  /** The target has become the master. */
  void succeeded() {
    if (isHandingOver()) {
      clear();
    }
  }

  /** The target has refused, so this server becomes the master again and resumes writes. */
  void failed(String why) {
    if (isHandingOver()) {
      abort(why);
    }
  }

  private void abort(String why) {
    log.warn("Aborting failover: {}. This server takes writes again", why);
    boolean following = isRunning() && upstream.master() != null;
    clear();
    if (following) {
      upstream.promote();
    }
  }

  private void clear() {
    state = State.NONE;
    target = null;
    endMillis = NEVER;
    force = false;
    server.pause().release(this);
  }
}
