package io.sentinelha.server.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.replication.master.ConnectedReplica;
import io.sentinelha.server.replication.master.ConnectedReplicas;
import io.sentinelha.server.replication.master.FullSyncCoordinator;
import io.sentinelha.server.replication.master.ReplicaDeclaration;
import io.sentinelha.server.replication.master.SynchronousWrites;
import io.sentinelha.server.replication.replica.LostWritesGuard;
import io.sentinelha.server.replication.replica.ReplicaFetch;
import io.sentinelha.server.replication.replica.RoleManager;
import io.sentinelha.server.replication.replica.ViewFollower;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationStream;
import io.sentinelha.server.replication.view.LosslessParticipant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles the commands that replicas send to their master: REPLCONF, PSYNC and SYNC. */
record SyncCommands(
    ReplicationHistory history,
    ReplicationStream stream,
    ConnectedReplicas replicas,
    FullSyncCoordinator fullSyncs,
    LosslessParticipant participant,
    RoleManager upstream,
    SynchronousWrites synced,
    MasterDataLossDetector claims) {

  private static final Logger log = LoggerFactory.getLogger(SyncCommands.class);
  private static final int MAX_ADDRESS_LENGTH = 255;

  // --- REPLCONF ---

  void replconf(DataCall call) {
    Args args = call.args();
    if (args.count() % 2 == 0) {
      throw CommandError.SYNTAX;
    }
    for (int i = 1; i < args.count(); i += 2) {
      if (args.is(i, "ACK")) {
        acknowledge(call, i + 1);
        return; // ACK has no reply.
      }
      if (args.is(i, "GETACK")) {
        if (call.client().attachment(LinkRole.class) == LinkRole.MASTER) {
          upstream.links().acknowledge();
        }
        return;
      }
      if (args.is(i, ViewFollower.OPTION)) {
        admit(call, args.text(i + 1));
        return;
      }
      if (args.is(i, LostWritesGuard.OPTION)) {
        claims.checkHistory(nameOf(call), args.text(i + 1));
      } else if (args.is(i, LostWritesGuard.INHERITED)) {
        // Skip the check on a promoted master: an operator may have chosen it despite less data.
        if (synced.isOn() && !upstream.unmanaged().wasPromoted()) {
          claims.checkHistory(nameOf(call), args.text(i + 1));
        }
      } else if (args.is(i, LostWritesGuard.HOLDS)) {
        claims.checkHolding(nameOf(call), args.text(i + 1));
      } else {
        option(announcement(call.client()), args, i);
      }
    }
    call.reply().ok();
  }

  /** Tells a replica which view this master leads, so that it can refuse a replaced master. */
  private void admit(DataCall call, String member) {
    ServerState state = participant.state();
    if (state.leading()) {
      announcement(call.client()).member = member;
      announcement(call.client()).sentTerm = state.promised();
      call.reply()
          .simple(ViewFollower.LEADING + " " + state.view().orElseThrow() + " " + history.offset());
    } else if (participant.isManaged()) {
      throw CommandError.of(ViewFollower.NOT_LEADING + " This server leads no term at present");
    } else {
      call.reply().ok();
    }
  }

  private static String nameOf(DataCall call) {
    return announcement(call.client()).name(call.client());
  }

  private static ReplicaDeclaration announcement(ServerClient client) {
    ReplicaDeclaration known = client.attachment(ReplicaDeclaration.class);
    if (known == null) {
      known = new ReplicaDeclaration();
      client.attach(ReplicaDeclaration.class, known);
    }
    return known;
  }

  private static void option(ReplicaDeclaration announced, Args args, int at) {
    if (args.is(at, "listening-port")) {
      announced.port = (int) CommandArguments.between(0, 65_535, args, at + 1);
    } else if (args.is(at, "ip-address")) {
      if (args.length(at + 1) > MAX_ADDRESS_LENGTH) {
        throw CommandError.of(
            "ERR REPLCONF ip-address provided by replica instance is too long: "
                + args.length(at + 1)
                + " bytes");
      }
      announced.ip = address(args.text(at + 1));
    } else if (args.is(at, "capa")) {
      announced.supportsEofMark |= args.is(at + 1, "eof");
      announced.supportsPsync2 |= args.is(at + 1, "psync2");
    } else if (args.is(at, "rdb-only")) {
      announced.snapshotOnly = CommandArguments.between(0, 1, args, at + 1) == 1;
    } else if (args.is(at, ReplicaFetch.OPTION)) {
      announced.fencedIn = CommandArguments.between(0, Long.MAX_VALUE, args, at + 1);
    } else if (args.is(at, "version")) {
      announced.readsValkeyRdb = true;
    } else {
      throw CommandError.latin("ERR Unrecognized REPLCONF option: " + args.forErrorMessage(at));
    }
  }

  /** Rejects characters that would break the INFO line in which the address appears. */
  private static String address(String text) {
    if (text.chars().anyMatch(c -> c <= ' ' || c == ',' || c == '=' || c >= 127)) {
      throw CommandError.of("ERR REPLCONF ip-address is neither an address nor a host name");
    }
    return text;
  }

  private void acknowledge(DataCall call, int at) {
    ConnectedReplica replica = call.client().attachment(ConnectedReplica.class);
    if (replica == null) {
      return;
    }
    long offset = call.args().number(at, CommandError.NOT_AN_INTEGER);
    if (offset > history.offset()) {
      log.warn(
          "Ignoring ACK of replica {} for offset {}: the replication stream ends at {}",
          replica.name(),
          offset,
          history.offset());
      return;
    }
    boolean hasAof = at + 2 < call.args().count() && call.args().is(at + 1, "FACK");
    replica.fsynced(hasAof ? Math.min(offset, call.args().integer(at + 2).orElse(-1)) : -1);
    replica.acknowledge(offset);
  }

  // --- PSYNC and SYNC ---

  void psync(DataCall call) {
    Args args = call.args();
    if (!mayBegin(call)) {
      return;
    }
    long from = args.number(2);
    if (tryPartialResync(call, args.text(1), from)) {
      call.engine().stats().partialSyncs++;
      return;
    }
    if (args.length(1) == 0 || !args.text(1).startsWith("?")) {
      call.engine().stats().partialSyncsRefused++;
    }
    beginFull(call, false);
  }

  void sync(DataCall call) {
    if (mayBegin(call)) {
      beginFull(call, true);
    }
  }

  /** Runs the checks that precede the offset comparison, in Redis's order. */
  private boolean mayBegin(DataCall call) {
    Args args = call.args();
    if (call.client().replicaFeed() != null || call.client().isMonitor()) {
      return false; // Already a replica or a monitor.
    }
    if (args.count() > 3 && args.is(3, "FAILOVER")) {
      takeOver(call);
      if (participant.isManaged()) {
        throw CommandError.of("NOMASTERLINK This master leads no term until supervisors elect it");
      }
    }
    Term announcedTerm = announcement(call.client()).sentTerm;
    if (!announcedTerm.equals(Term.NONE)
        && !(participant.state().leading()
            && participant.state().promised().equals(announcedTerm))) {
      throw CommandError.of("NOMASTERLINK This server no longer leads term " + announcedTerm);
    }
    if (upstream.failover().isActive()) {
      throw CommandError.of("NOMASTERLINK Can't SYNC while failing over");
    }
    if (announcement(call.client()).fencedIn != 0) {
      checkFetch(call);
    } else if (call.engine().isReplica() && !upstream.links().isLinkUp()) {
      throw CommandError.of("NOMASTERLINK Can't SYNC while not connected with my master");
    }
    claims.onReplicaSync(nameOf(call));
    // Flush earlier replies first: the sync writes directly to the transport.
    call.reply().drain();
    log.info("Replica {} asks for synchronization", call.client().transport().remote());
    return true;
  }

  /**
   * Checks a fetch by another fenced replica. A full sync may replace the caller's data, so this
   * server must have all of that data and must still be fenced in the same epoch.
   */
  private void checkFetch(DataCall call) {
    Args args = call.args();
    long epoch = announcement(call.client()).fencedIn;
    if (participant.state().isWaitingIn(epoch)) {
      return; // The caller verifies that it gets the data that the leader named.
    }
    if (!upstream.unmanaged().isFenced() || upstream.unmanaged().fencedIn() != epoch) {
      throw CommandError.of("NOMASTERLINK This server is not fenced in epoch " + epoch);
    }
    if (args.count() < 3
        || !upstream.psyncState().isExact()
        || !history.has(args.text(1), args.number(2) - 1)) {
      throw CommandError.of("NOMASTERLINK This server lacks data that the requesting replica has");
    }
  }

  /** Handles PSYNC FAILOVER, with which the master asks this replica to take over. */
  private void takeOver(DataCall call) {
    String id = call.args().text(1);
    log.info("Failover request received for replid {}.", call.args().forErrorMessage(1));
    if (!call.engine().isReplica()) {
      throw CommandError.of("ERR PSYNC FAILOVER can't be sent to a master.");
    }
    if (!id.equalsIgnoreCase(history.id())) {
      throw CommandError.of("ERR PSYNC FAILOVER replid must match my replid.");
    }
    if (upstream.unmanaged().isFenced()) {
      throw CommandError.of("ERR PSYNC FAILOVER comes too late: this replica was fenced.");
    }
    upstream.promote();
    log.info("MASTER MODE enabled (failover request from {})", call.client().transport().remote());
  }

  private boolean tryPartialResync(DataCall call, String id, long from) {
    String name = call.client().transport().remote();
    if (!history.covers(id, from)) {
      if (id.startsWith("?")) {
        log.info("Full resync requested by replica {}", name);
      } else if (id.equalsIgnoreCase(history.previousId())) {
        log.info(
            "Partial resynchronization not accepted: Requested offset for second ID was {}, but I"
                + " can reply up to {}",
            from,
            history.secondOffset());
      } else {
        log.info(
            "Partial resynchronization not accepted: Replication ID mismatch (Replica asked for"
                + " '{}', my replication IDs are '{}' and '{}')",
            call.args().forErrorMessage(1),
            history.id(),
            history.previousId());
      }
      return false;
    }
    if (!stream.has(from)) {
      log.info(
          "Unable to partial resync with replica {} for lack of backlog (Replica request was: {}).",
          name,
          from);
      return false;
    }
    ReplicaDeclaration announced = announcement(call.client());
    ConnectedReplica replica = replicas.add(call.client(), announced, false);
    String line = announced.supportsPsync2 ? "+CONTINUE " + history.id() : "+CONTINUE";
    replica.sendRaw((line + "\r\n").getBytes(ISO_8859_1));
    ReplicationStream.Cursor cursor = stream.cursor(from);
    log.info(
        "Partial resynchronization request from {} accepted. Sending {} bytes of backlog starting"
            + " from offset {}.",
        replica.name(),
        cursor.pending(),
        from);
    replica.resume(cursor);
    replicas.changed();
    return true;
  }

  private void beginFull(DataCall call, boolean legacySync) {
    call.engine().stats().fullSyncs++;
    ConnectedReplica replica = replicas.add(call.client(), announcement(call.client()), legacySync);
    if (replicas.all().size() == 1 && !stream.exists()) {
      history.renew(call.engine().newId());
      stream.create();
      log.info(
          "Replication backlog created, my new replication IDs are '{}' and '{}'",
          history.id(),
          history.previousId());
    }
    fullSyncs.queue(replica);
  }
}
