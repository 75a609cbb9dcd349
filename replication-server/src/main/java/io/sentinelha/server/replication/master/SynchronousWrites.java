package io.sentinelha.server.replication.master;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.OnExecFailure.Answer;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.RequestInterceptor;
import io.sentinelha.server.replication.rank.RankTracker;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.stream.ReplicationStream;
import io.sentinelha.server.replication.view.LosslessParticipant;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Implements {@code sync-replicas}: holds the reply to a write until enough replicas have
 * acknowledged it. A write that changed nothing waits for the earlier write that its reply depends
 * on, and in a lossless group for a new acknowledgement. After a timeout the write stays applied,
 * and the client gets UNCONFIRMED. {@link FailedTransactions A transaction} can get a disconnect.
 *
 * <p>Other requests wait only if {@link LinearizableReads} requires it, even if they are
 * propagated, so that a supervisor's PUBLISH and PING are never delayed.
 */
public final class SynchronousWrites implements RequestInterceptor {

  /**
   * An unmanaged master confirms nothing for this long after it starts. Replicas reconnect once a
   * second, and one that has newer data must get the chance to report it first.
   */
  private static final long SETTLING_MILLIS = 2500;

  /** A replica with newer data repeats its report at least this often. */
  private static final long OUTDATED_MILLIS = 5000;

  /** After a stall this long, an unmanaged master may have been replaced and awaits REPLICAOF. */
  private static final long STALL_MILLIS = 900;

  private static final long AFTER_STALL_MILLIS = 1500;

  /** After confirming writes for this long, the master ignores a late replica's newer data. */
  private static final long ESTABLISHED_MILLIS = 60_000;

  private final DataEngine engine;
  private final ReplicationSettings settings;
  private final ConnectedReplicas replicas;
  private final AckRequester acks;
  private final ReplicationStream stream;
  private final ReplicationHistory history;
  private final RankTracker ranking;
  private final LosslessParticipant participant;
  private final ReplicaSetKeeper keeper;
  private final KeyWriteOffsets unconfirmed = new KeyWriteOffsets();
  private final LinearizableReads reads;
  private final FailedTransactions transactions;

  /** Whether {@link #unconfirmed} has been initialized since this server became master. */
  private boolean tracksWrites;

  /** The highest offset that enough replicas have acknowledged. */
  private long confirmed;

  /** Whether this server started as a master with sync-replicas, and has been one ever since. */
  private boolean isMasterSinceStart;

  /** When this master first confirmed a write to a client. */
  private long firstConfirmedMillis = Long.MAX_VALUE;

  /** An unmanaged master confirms nothing before this time. */
  private long confirmsFromMillis;

  /** The time of the last {@link #check}, which runs at least every 100 ms. */
  private long checkedMillis = Long.MAX_VALUE;

  /** Whether the current request may write. The next field is the offset its reads depend on. */
  private boolean mayWrite;

  private long dependsOnOffset;
  private boolean mayBlock;

  /** The held replies of all clients, in execution order. */
  private final ArrayDeque<HeldReplies.Held> waiting = new ArrayDeque<>();

  /**
   * Those under {@code sync-reads-timeout}. A read that a library resends does no harm, and
   * libraries wait longer for a blocking command, whose error would discard a job.
   */
  private final ArrayDeque<HeldReplies.Held> waitingLonger = new ArrayDeque<>();

  private final Set<HeldReplies> settled = new LinkedHashSet<>();
  private boolean timeoutScheduled;

  public SynchronousWrites(ReplicationContext parts, AckRequester acks, ReplicaSetKeeper keeper) {
    this.engine = parts.engine();
    this.settings = parts.settings();
    this.stream = parts.stream();
    this.history = parts.history();
    this.replicas = parts.replicas();
    this.ranking = parts.ranking();
    this.acks = acks;
    this.participant = parts.participant();
    this.keeper = keeper;
    this.reads = new LinearizableReads(engine::isReplica, settings);
    this.transactions = new FailedTransactions(settings);
  }

  /** Called when the data is loaded, which may be long after the process started. */
  public void started() {
    engine.updateTime();
    isMasterSinceStart = isOn() && !engine.isReplica();
    confirmsFromMillis = isMasterSinceStart ? engine.now() + SETTLING_MILLIS : 0;
  }

  /** Applies a change of {@code sync-replicas}, also to the replies that are already held. */
  public void applySetting() {
    boolean on = settings.syncReplicas.value() > 0;
    if (on && !engine.isReplica()) {
      stream.createIfAbsent(); // Offsets advance only while there is a backlog.
    }
    engine.executor().gate(on ? this : null);
    tracksWrites &= on;
    isMasterSinceStart &= on;
    confirmed = 0; // It was computed for the previous value.
    check();
    if (!on) {
      for (ServerClient client : engine.clients().all()) {
        HeldReplies held = client.attachment(HeldReplies.class);
        if (held != null) {
          client.reply().drain();
          held.end();
          client.outputGate(null);
          client.detach(HeldReplies.class);
        }
      }
    }
  }

  /** The highest offset that enough replicas have acknowledged; 0 without sync-replicas. */
  public long confirmed() {
    return confirmed;
  }

  public boolean isOn() {
    return settings.syncReplicas.value() > 0;
  }

  /** Whether this master has been confirming writes for at least a minute. */
  public boolean isEstablished() {
    return engine.now() - firstConfirmedMillis >= ESTABLISHED_MILLIS;
  }

  /** Whether this unmanaged master has confirmed no write since it started. */
  public boolean isUnproven() {
    return isMasterSinceStart && !participant.isManaged() && firstConfirmedMillis == Long.MAX_VALUE;
  }

  /** Whether this is a master that no replica is known or suspected to be ahead of. */
  boolean mayConfirm() {
    return !engine.isReplica() && engine.now() >= confirmsFromMillis && ranking.awaited().isEmpty();
  }

  /** Suspends confirmations, because a replica has writes that this master lacks. */
  public void markOutdated() {
    confirmsFromMillis = engine.now() + OUTDATED_MILLIS;
  }

  /** Resets the state after a role change, because it belongs to the previous history. */
  public void changedRole() {
    firstConfirmedMillis = Long.MAX_VALUE;
    isMasterSinceStart = false;
    tracksWrites = false;
    confirmed = 0;
    if (engine.isReplica()) {
      check(); // Fails held replies now: acknowledgements in a later term must not release them.
    }
  }

  @Override
  public void rejects(ServerClient client, Command command, CommandError refusal) {
    transactions.rejects(client, command, refusal);
  }

  @Override
  public void begins(ServerClient client, Command command) {
    transactions.begins(client, command);
    HeldReplies held = client.attachment(HeldReplies.class);
    if (held == null) {
      if (client.attachment(LinkRole.class) != null || engine.isReplica()) {
        return;
      }
      held = HeldReplies.of(client);
    }
    held.begin(transactions.answerFor(client, command));
    mayWrite = false;
    dependsOnOffset = 0;
    mayBlock = command.has(CommandFlag.BLOCKING);
    unconfirmed.begin();
    reads.begins(client, command);
    if (!tracksWrites) {
      tracksWrites = true;
      unconfirmed.startAt(history.offset());
    }
  }

  @Override
  public void runs(Command command, Args args) {
    reads.runs(command);
    // The reply of a script that finds nothing to do also depends on earlier writes.
    boolean isWritingScript = command.isScript() && !command.has(CommandFlag.READONLY);
    if ((command.has(CommandFlag.WRITE) || isWritingScript) && tracksWrites) {
      mayWrite = true;
      unconfirmed.runs(command, args);
    } else if (mayWrite && command.has(CommandFlag.READONLY)) {
      // Scripts need not declare their keys.
      dependsOnOffset = Math.max(dependsOnOffset, unconfirmed.reads(command, args));
    }
  }

  @Override
  public void ended(ServerClient client) {
    HeldReplies held = client.attachment(HeldReplies.class);
    if (held == null) {
      return;
    }
    long upTo = dependsOnOffset;
    // On a master that has been replaced, even "nothing to delete" may be wrong.
    boolean needsProof = reads.revealsData() || (mayWrite && participant.needsTerm());
    if (mayWrite && held.hasWritten(client.writeOffset())) {
      upTo = client.writeOffset();
      unconfirmed.wrote(upTo);
    } else if (needsProof && held.hasReply()) {
      hold(held, acks.requestBeyond(history.offset()), !mayWrite);
      return;
    } else if (mayWrite) {
      upTo = Math.max(upTo, unconfirmed.lastWriteToKeys());
    }
    if (!mayWrite || upTo <= confirmed) {
      held.end();
      return;
    }
    hold(held, upTo, false);
  }

  @Override
  public void timedOut(ServerClient client, Runnable writeReply) {
    if (!reads.isOn()) {
      writeReply.run();
      return;
    }
    HeldReplies held = HeldReplies.of(client);
    held.begin(Answer.ERROR);
    writeReply.run();
    hold(held, acks.requestBeyond(history.offset()), true);
  }

  private void hold(HeldReplies held, long upTo, boolean isRead) {
    long millis = settings.syncTimeout.value();
    long longerMillis = settings.syncReadsTimeout.value();
    if ((isRead || mayBlock) && longerMillis > millis) {
      waitingLonger.add(held.hold(upTo, engine.now() + longerMillis, isRead));
    } else {
      waiting.add(held.hold(upTo, engine.now() + millis, isRead));
      if (!timeoutScheduled) {
        scheduleTimeout(millis);
      }
    }
    acks.request();
  }

  private void scheduleTimeout(long millis) {
    timeoutScheduled = true;
    engine.scheduler().after(millis, this::timeOut);
  }

  private void timeOut() {
    timeoutScheduled = false;
    engine.updateTime();
    check();
    HeldReplies.Held next = waiting.peek();
    if (next != null) {
      scheduleTimeout(Math.max(1, next.deadlineMillis - engine.now()));
    }
  }

  /** Releases replies that are confirmed or have timed out. Runs on each ACK and periodically. */
  public void check() {
    if (engine.now() - checkedMillis > STALL_MILLIS) {
      confirmsFromMillis = Math.max(confirmsFromMillis, engine.now() + AFTER_STALL_MILLIS);
    }
    checkedMillis = engine.now();
    long wanted = settings.syncReplicas.value();
    if (participant.needsTerm()) {
      confirmed = Math.max(confirmed, keeper.confirmedOffset());
    } else if (wanted > 0 && mayConfirm()) {
      confirmed = Math.max(confirmed, replicas.offsetAcknowledgedBy(wanted));
    }
    if (waiting.isEmpty() && waitingLonger.isEmpty()) {
      return;
    }
    settle(waiting, wanted);
    settle(waitingLonger, wanted);
    settled.forEach(HeldReplies::release);
    settled.clear();
  }

  private void settle(ArrayDeque<HeldReplies.Held> queue, long wanted) {
    boolean lost = engine.isReplica();
    long upTo = wanted == 0 ? Long.MAX_VALUE : confirmed;
    for (HeldReplies.Held next = queue.peek(); next != null; next = queue.peek()) {
      if (next.offset <= upTo && !lost) {
        firstConfirmedMillis = Math.min(firstConfirmedMillis, engine.now());
        next.settle(HeldReplies.CONFIRMED);
      } else if (lost || next.deadlineMillis <= engine.now()) {
        next.settle(next.isRead ? LinearizableReads.UNCONFIRMED : unconfirmed(wanted));
      } else {
        return;
      }
      queue.poll();
      settled.add(next.owner());
    }
  }

  private static byte[] unconfirmed(long wanted) {
    String text =
        "-UNCONFIRMED Applied here, but not acknowledged by " + wanted + " replicas in time\r\n";
    return text.getBytes(ISO_8859_1);
  }
}
