package io.sentinelha.server.replication.master;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.engine.ReplyGate;
import io.sentinelha.server.replication.rank.Ranking;
import io.sentinelha.server.replication.stream.History;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.stream.ReplicationStream;
import io.sentinelha.server.replication.view.Participant;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * sync-replicas: the reply to a write leaves when so many replicas have acknowledged it, or, if it
 * changed nothing, the write that made it so. A write that is not acknowledged in time stays
 * written; its client is told that nobody knows whether it would survive us. Other requests wait
 * only if {@link SyncedReads} requires it, whatever they put into the stream: supervisors publish
 * and ping on connections of their own.
 */
public final class SyncedWrites implements ReplyGate {

  /**
   * After its start an unmanaged master confirms nothing for so long: replicas that have more than
   * it came back with try once a second, and must be heard before others confirm what is written
   * now.
   */
  private static final long SETTLING_MILLIS = 2500;

  /** A replica that has more says so again at least this often. */
  private static final long OUTDATED_MILLIS = 5000;

  /** An unmanaged master that did nothing for so long may have been replaced, and is told soon. */
  private static final long HUNG_MILLIS = 900;

  private static final long WOKEN_MILLIS = 1500;

  /** After so long, what was confirmed since counts for more than what a latecomer has kept. */
  private static final long ESTABLISHED_MILLIS = 60_000;

  private final Engine engine;
  private final ReplicationSettings settings;
  private final Replicas replicas;
  private final Acknowledgements acks;
  private final ReplicationStream stream;
  private final History history;
  private final Ranking ranking;
  private final Participant participant;
  private final ReplicaSetKeeper keeper;
  private final Unconfirmed unconfirmed = new Unconfirmed();
  private final SyncedReads reads;

  /** Whether {@link #unconfirmed} knows the writes of this server as the master that it is. */
  private boolean counts;

  /** Up to where enough replicas have everything. */
  private long confirmed;

  /** Whether it was started as a master that waits for replicas, and has been one since. */
  private boolean isAsStarted;

  /** When this master first told a client that replicas have its write. */
  private long firstConfirmedMillis = Long.MAX_VALUE;

  /** Before this nothing counts as confirmed. */
  private long trustsFromMillis;

  /** When it was last checked, which is ten times a second at least. */
  private long checkedMillis = Long.MAX_VALUE;

  /** Whether the request at work may change data, and up to where its answer rests on others'. */
  private boolean mayWrite;

  private long restsOn;

  /** Of all clients, in the order of the stream. */
  private final ArrayDeque<HeldReplies.Held> waiting = new ArrayDeque<>();

  private final Set<HeldReplies> settled = new LinkedHashSet<>();
  private boolean timed;

  public SyncedWrites(
      Engine engine, OwnParts parts, Acknowledgements acks, ReplicaSetKeeper keeper) {
    this.engine = engine;
    this.settings = parts.settings();
    this.stream = parts.stream();
    this.history = parts.history();
    this.replicas = parts.replicas();
    this.ranking = parts.ranking();
    this.acks = acks;
    this.participant = parts.participant();
    this.keeper = keeper;
    this.reads = new SyncedReads(engine, settings);
  }

  /** The server has read its files, which may take long. */
  public void started() {
    engine.updateTime();
    isAsStarted = isOn() && !engine.isReplica();
    trustsFromMillis = isAsStarted ? engine.now() + SETTLING_MILLIS : 0;
  }

  /** The directive has changed. Who waits goes by the new number. */
  public void switched() {
    boolean on = settings.syncReplicas.value() > 0;
    if (on && !engine.isReplica() && !stream.exists()) {
      stream.create(); // What is not counted cannot be acknowledged.
    }
    engine.executor().gate(on ? this : null);
    counts &= on;
    isAsStarted &= on;
    confirmed = 0; // By the number so far.
    check();
    if (!on) {
      for (Client client : engine.clients().all()) {
        HeldReplies held = client.attachment(HeldReplies.class);
        if (held != null) {
          client.reply().drain();
          held.end();
          client.outlet(null);
          client.detach(HeldReplies.class);
        }
      }
    }
  }

  /** Up to where enough replicas have everything; 0 without sync-replicas. */
  public long confirmed() {
    return confirmed;
  }

  public boolean isOn() {
    return settings.syncReplicas.value() > 0;
  }

  /** Whether clients have relied on this master's data for long. */
  public boolean isEstablished() {
    return engine.now() - firstConfirmedMillis >= ESTABLISHED_MILLIS;
  }

  /** Whether no client has heard of a write since this master was started. */
  public boolean isUnproven() {
    return isAsStarted && !participant.isManaged() && firstConfirmedMillis == Long.MAX_VALUE;
  }

  /** Whether it is a master that no replica is known or feared to be ahead of. */
  boolean mayConfirm() {
    return !engine.isReplica() && engine.now() >= trustsFromMillis && ranking.awaited().isEmpty();
  }

  /** A replica has writes that we do not have. Another will take our place, or follow us again. */
  public void isOutdated() {
    trustsFromMillis = engine.now() + OUTDATED_MILLIS;
  }

  /** We are a master from here on, or a replica: what was counted belongs to another history. */
  public void changedRole() {
    firstConfirmedMillis = Long.MAX_VALUE;
    isAsStarted = false;
    counts = false;
    confirmed = 0;
    if (engine.isReplica()) {
      check(); // Fails held replies now: acknowledgements in a later term must not release them.
    }
  }

  @Override
  public void begins(Client client, Command command) {
    HeldReplies held = client.attachment(HeldReplies.class);
    if (held == null) {
      if (client.attachment(LinkRole.class) != null || engine.isReplica()) {
        return;
      }
      held = HeldReplies.of(client);
    }
    held.begin();
    mayWrite = false;
    restsOn = 0;
    unconfirmed.begin();
    reads.begins(client, command);
    if (!counts) {
      counts = true;
      unconfirmed.startAt(history.offset());
    }
  }

  @Override
  public void runs(Command command, Args args) {
    reads.runs(command);
    // A script that finds its work done answers on the strength of an earlier write, too.
    boolean isWritingScript = command.isScript() && !command.has(CommandFlag.READONLY);
    if ((command.has(CommandFlag.WRITE) || isWritingScript) && counts) {
      mayWrite = true;
      restsOn = Math.max(restsOn, unconfirmed.runs(command, args));
    } else if (mayWrite && command.has(CommandFlag.READONLY)) { // Scripts need not name their keys.
      restsOn = Math.max(restsOn, unconfirmed.reads(command, args));
    }
  }

  @Override
  public void ended(Client client) {
    HeldReplies held = client.attachment(HeldReplies.class);
    if (held == null) {
      return;
    }
    long upTo = restsOn;
    // Without a term, even "nothing to delete" may be wrong about the group's data.
    boolean lacksTerm = participant.isManaged() && !participant.state().leading();
    if (mayWrite && held.hasWritten(client.writeOffset())) {
      upTo = client.writeOffset();
      unconfirmed.wrote(upTo);
    } else if ((reads.revealsData() || (mayWrite && lacksTerm)) && held.hasReply()) {
      hold(held, acks.askBeyond(history.offset()), !mayWrite);
      return;
    }
    if (!mayWrite || upTo <= confirmed) {
      held.end();
      return;
    }
    hold(held, upTo, false);
  }

  @Override
  public void timedOut(Client client, Runnable writeReply) {
    if (!reads.isOn()) {
      writeReply.run();
      return;
    }
    HeldReplies held = HeldReplies.of(client);
    held.begin();
    writeReply.run();
    hold(held, acks.askBeyond(history.offset()), true);
  }

  private void hold(HeldReplies held, long upTo, boolean isRead) {
    waiting.add(held.hold(upTo, engine.now() + settings.syncTimeout.value(), isRead));
    acks.ask();
    if (!timed) {
      time(settings.syncTimeout.value());
    }
  }

  private void time(long millis) {
    timed = true;
    engine.scheduler().after(millis, this::timeOut);
  }

  private void timeOut() {
    timed = false;
    engine.updateTime();
    check();
    HeldReplies.Held next = waiting.peek();
    if (next != null) {
      time(Math.max(1, next.deadlineMillis - engine.now()));
    }
  }

  /** A replica has acknowledged something, or time has passed: lets go what need not wait. */
  public void check() {
    if (engine.now() - checkedMillis > HUNG_MILLIS) {
      trustsFromMillis = Math.max(trustsFromMillis, engine.now() + WOKEN_MILLIS);
    }
    checkedMillis = engine.now();
    long wanted = settings.syncReplicas.value();
    boolean lost = engine.isReplica();
    if (participant.isManaged()) {
      confirmed = Math.max(confirmed, keeper.confirmedOffset());
    } else if (wanted > 0 && mayConfirm()) {
      confirmed = Math.max(confirmed, replicas.heldBy(wanted));
    }
    if (waiting.isEmpty()) {
      return;
    }
    long upTo = wanted == 0 ? Long.MAX_VALUE : confirmed;
    for (HeldReplies.Held next = waiting.peek(); next != null; next = waiting.peek()) {
      if (next.offset <= upTo && !lost) {
        firstConfirmedMillis = Math.min(firstConfirmedMillis, engine.now());
        settle(next, HeldReplies.CONFIRMED);
      } else if (lost || next.deadlineMillis <= engine.now()) {
        settle(next, next.isRead ? SyncedReads.UNCONFIRMED : unconfirmed(wanted));
      } else {
        break;
      }
    }
    settled.forEach(HeldReplies::release);
    settled.clear();
  }

  private void settle(HeldReplies.Held which, byte[] instead) {
    waiting.poll();
    which.settle(instead);
    settled.add(which.owner());
  }

  private static byte[] unconfirmed(long wanted) {
    String text =
        "-UNCONFIRMED Applied here, but not acknowledged by " + wanted + " replicas in time\r\n";
    return text.getBytes(ISO_8859_1);
  }
}
