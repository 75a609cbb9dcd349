package io.sentinelha.server.replication.master;

import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.replication.stream.History;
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
public final class Replicas {

  private static final Logger log = LoggerFactory.getLogger(Replicas.class);

  /** The most bytes to write to one replica at a time, so that commands are not delayed. */
  private static final int MOST_AT_ONCE = 512 << 10;

  private static final long PUMP_MILLIS = 1;

  private final Engine engine;
  private final ReplicationSettings settings;
  private final History history;
  private final List<Replica> all = new ArrayList<>();
  private final Map<String, Replica> members = new HashMap<>();
  private final List<Runnable> onAck = new ArrayList<>();
  private final List<Runnable> onChange = new ArrayList<>();
  private long noneSinceMillis;
  private long pumpedTo;
  private boolean pumpsSoon;

  public Replicas(Engine engine, ReplicationSettings settings, History history) {
    this.engine = engine;
    this.settings = settings;
    this.history = history;
    this.noneSinceMillis = engine.now();
    engine.clients().onClose(this::closed);
  }

  /** In connection order. */
  public List<Replica> all() {
    return all;
  }

  /** Excludes disconnected replicas, which remain in {@link #all} during a busy script. */
  public List<Replica> connected() {
    return all.stream().filter(replica -> !replica.client().isClosing()).toList();
  }

  /** Adds a listener for acknowledgements. */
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
  public void startCountingTime() {
    noneSinceMillis = engine.now();
  }

  /** Turns a client into a replica. */
  public Replica add(Client client, Announcement announced, boolean old) {
    Replica replica = new Replica(engine, this, client, announced, old);
    client.attach(LinkRole.class, LinkRole.REPLICA);
    client.attach(Replica.class, replica);
    client.feed(replica);
    all.add(replica);
    Replica earlier = announced.member.isEmpty() ? null : members.put(announced.member, replica);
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
  @Nullable Replica member(String id) {
    return members.get(id);
  }

  private void closed(Client client) {
    Replica replica = client.attachment(Replica.class);
    if (replica == null) {
      return;
    }
    log.info("Connection with replica {} lost.", replica.name());
    replica.gone();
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
    List.copyOf(all).forEach(Replica::close);
  }

  // --- Acknowledgements ---

  /** The number of replicas that have acknowledged this offset. */
  int having(long offset) {
    int count = 0;
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).isOnline() && all.get(i).acknowledged() >= offset) {
        count++;
      }
    }
    return count;
  }

  /** The highest offset that {@code count} replicas have acknowledged in this term, or -1. */
  long heldBy(long count) {
    if (count > all.size()) {
      return -1;
    }
    long[] offsets = all.stream().mapToLong(Replica::acknowledgedInTerm).sorted().toArray();
    return offsets[offsets.length - (int) count];
  }

  /** The number of replicas within {@code min-replicas-max-lag}. */
  public int good() {
    long most = 1000 * (settings.maxLag.value() + 1);
    int count = 0;
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).isOnline() && all.get(i).lagMillis() < most) {
        count++;
      }
    }
    return count;
  }

  // --- Sending the stream ---

  /** Sends the writes of this event loop iteration, before the AOF is synced. */
  public void endOfTurn() {
    if (all.isEmpty()) {
      return;
    }
    if (history.offset() != pumpedTo) {
      pumpedTo = history.offset();
      pumpNow();
    }
    for (int i = 0; i < all.size(); i++) {
      Client client = all.get(i).client();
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

  /** Sends pending output now. */
  public void pumpNow() {
    boolean more = false;
    for (Replica replica : all.toArray(Replica[]::new)) {
      more |= replica.pump(MOST_AT_ONCE);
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
  public void cutOffSilent() {
    long most = 1000 * settings.timeout.value();
    for (Replica replica : List.copyOf(all)) {
      if (replica.isOnline() && !replica.isOld() && replica.lagMillis() > most) {
        log.warn(
            "Disconnecting timedout replica (streaming sync): {} has acknowledged nothing for"
                + " repl-timeout",
            replica.name());
        replica.close();
      } else if (replica.isStuck(most)) {
        log.warn(
            "Disconnecting timedout replica (full sync): {} has read none of its snapshot for"
                + " repl-timeout",
            replica.name());
        replica.close();
      }
    }
  }
}
