package io.sentinelha.server.replication.master;

import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.HeapHeadroom;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas connected to this server. Sends them the replication stream, evaluates their
 * acknowledgements and disconnects those that time out.
 */
public final class ConnectedReplicas {

  private static final Logger log = LoggerFactory.getLogger(ConnectedReplicas.class);

  /** The most bytes to write to one replica at a time, so that commands are not delayed. */
  private static final int MAX_BYTES_PER_WRITE = 512 << 10;

  private static final long PUMP_MILLIS = 1;
  private static final long LARGE_LAG_BYTES = Runtime.getRuntime().maxMemory() / 32;

  private final DataEngine engine;
  private final ReplicationSettings settings;
  private final ReplicationHistory history;
  private final List<ConnectedReplica> all = new ArrayList<>();
  private final Map<String, ConnectedReplica> members = new HashMap<>();
  private final List<Runnable> onAck = new ArrayList<>();
  private final List<Runnable> onChange = new ArrayList<>();
  private long noneSinceMillis;
  private long pumpedTo;
  private boolean pumpsSoon;

  public ConnectedReplicas(
      DataEngine engine, ReplicationSettings settings, ReplicationHistory history) {
    this.engine = engine;
    this.settings = settings;
    this.history = history;
    this.noneSinceMillis = engine.now();
    engine.clients().onClose(this::closed);
  }

  /** In connection order. */
  public List<ConnectedReplica> all() {
    return all;
  }

  /** Excludes disconnected replicas, which remain in {@link #all} during a busy script. */
  public List<ConnectedReplica> connected() {
    List<ConnectedReplica> open = new ArrayList<>(all);
    open.removeIf(replica -> replica.client().isClosing());
    return open;
  }

  public void onAck(Runnable listener) {
    onAck.add(listener);
  }

  /** Adds a listener that runs when a replica comes online or disconnects. */
  void onChange(Runnable listener) {
    onChange.add(listener);
  }

  void acknowledged() {
    for (int i = 0; i < onAck.size(); i++) {
      onAck.get(i).run();
    }
  }

  public void changed() {
    onChange.forEach(Runnable::run);
  }

  long backlogSize() {
    return settings.backlogSize.value();
  }

  /** The time since which no replica has been connected. */
  public long noneSinceMillis() {
    return noneSinceMillis;
  }

  /** Restarts the {@code repl-backlog-ttl} countdown. */
  public void restartBacklogTtl() {
    noneSinceMillis = engine.now();
  }

  /** Turns a client into a replica. */
  public ConnectedReplica add(
      ServerClient client, ReplicaDeclaration announced, boolean legacySync) {
    ConnectedReplica replica = new ConnectedReplica(engine, this, client, announced, legacySync);
    client.attach(LinkRole.class, LinkRole.REPLICA);
    client.attach(ConnectedReplica.class, replica);
    engine.clients().addReplica(client, replica);
    all.add(replica);
    ConnectedReplica earlier =
        announced.member.isEmpty() ? null : members.put(announced.member, replica);
    if (earlier != null) {
      log.warn(
          "Replica {} has the member id of {}, which is disconnected. If both servers are"
              + " running, delete replication.view on the one that it was copied to",
          replica.name(),
          earlier.name());
      earlier.close();
    }
    return replica;
  }

  /** The replica with this member id; null if none is connected. */
  @Nullable ConnectedReplica member(String id) {
    return members.get(id);
  }

  private void closed(ServerClient client) {
    ConnectedReplica replica = client.attachment(ConnectedReplica.class);
    if (replica == null) {
      return;
    }
    log.info("Connection with replica {} lost.", replica.name());
    replica.release();
    all.remove(replica);
    members.remove(replica.announced().member, replica);
    if (all.isEmpty()) {
      noneSinceMillis = engine.now();
    }
    changed();
  }

  /** Disconnects all replicas, which makes them reconnect and repeat the handshake. */
  public void disconnectAll() {
    members.clear(); // At once: a closing connection may still deliver an acknowledgement.
    List.copyOf(all).forEach(ConnectedReplica::close);
  }

  /** Disconnects all replicas but those that copy data for a view change. */
  public void disconnectUnlessFetching() {
    members.clear();
    all.stream().filter(r -> r.announced().fencedIn == 0).toList().forEach(ConnectedReplica::close);
  }

  // --- Acknowledgements ---

  /** The number of replicas that have acknowledged this offset. */
  int countAcknowledged(long offset) {
    int count = 0;
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).isOnline() && all.get(i).acknowledged() >= offset) {
        count++;
      }
    }
    return count;
  }

  long countFsynced(long offset) {
    return all.stream().filter(replica -> replica.hasFsynced(offset)).count();
  }

  /** The highest offset that {@code count} replicas have acknowledged in this term, or -1. */
  long offsetAcknowledgedBy(long count) {
    if (count > all.size()) {
      return -1;
    }
    long[] offsets =
        all.stream().mapToLong(ConnectedReplica::acknowledgedInTerm).sorted().toArray();
    return offsets[offsets.length - (int) count];
  }

  /** The number of replicas within {@code min-replicas-max-lag}. */
  public int countWithinMaxLag() {
    long limitMillis = 1000 * (settings.maxLag.value() + 1);
    int count = 0;
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).isOnline() && all.get(i).lagMillis() < limitMillis) {
        count++;
      }
    }
    return count;
  }

  // --- Sending the stream ---

  /** Sends the writes of this event loop iteration, before the AOF is synced. */
  public void endOfIteration() {
    if (all.isEmpty()) {
      return;
    }
    if (history.offset() != pumpedTo) {
      pumpedTo = history.offset();
      pumpNow();
      disconnectIfHeapIsFull();
    }
    for (int i = 0; i < all.size(); i++) {
      ServerClient client = all.get(i).client();
      if (client.reply().pending() > 0) {
        log.warn(
            "Replica {} generated a reply to command '{}', disconnecting it",
            all.get(i).name(),
            client.last());
        all.get(i).close();
        return; // The list has changed. The next iteration checks the other replicas.
      }
    }
  }

  /** The default output buffer limit of a replica can be more than the whole heap. */
  private void disconnectIfHeapIsFull() {
    for (int i = 0; i < all.size(); i++) {
      ConnectedReplica replica = all.get(i);
      if (replica.pending() > LARGE_LAG_BYTES
          && replica.pending() > Math.min(backlogSize(), engine.eviction().free())
          && !replica.client().isClosing()
          && !HeapHeadroom.OF_PROCESS.fits(replica.pending() / 4)) {
        log.warn(
            "Disconnecting replica {}: the {} bytes that it has not read fill the heap; give the server more memory",
            replica.name(),
            replica.pending());
        replica.close();
        return;
      }
    }
  }

  /** Sends pending output now. */
  public void pumpNow() {
    boolean more = false;
    for (ConnectedReplica replica : all.toArray(ConnectedReplica[]::new)) {
      more |= replica.pump(MAX_BYTES_PER_WRITE);
      replica.client().transport().flush();
    }
    if (more) {
      pumpSoon();
    }
  }

  /** Schedules sending, for output that no command triggers. */
  void pumpSoon() {
    if (!pumpsSoon) {
      pumpsSoon = true;
      engine.scheduler().after(PUMP_MILLIS, this::pumpAgain);
    }
  }

  private void pumpAgain() {
    pumpsSoon = false;
    engine.updateTime();
    pumpNow();
  }

  /** Disconnects replicas that exceed {@code repl-timeout}. Runs once a second. */
  public void disconnectTimedOut() {
    long limitMillis = 1000 * settings.timeout.value();
    for (ConnectedReplica replica : List.copyOf(all)) {
      if (replica.isOnline() && !replica.isLegacySync() && replica.lagMillis() > limitMillis) {
        log.warn(
            "Disconnecting timedout replica (streaming sync): {} has acknowledged nothing for"
                + " repl-timeout",
            replica.name());
        replica.close();
      } else if (replica.isStuck(limitMillis)) {
        log.warn(
            "Disconnecting timedout replica (full sync): {} has read none of its snapshot for"
                + " repl-timeout",
            replica.name());
        replica.close();
      }
    }
  }
}
