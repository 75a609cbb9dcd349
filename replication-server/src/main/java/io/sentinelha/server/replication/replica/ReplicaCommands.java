package io.sentinelha.server.replication.replica;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandGuard;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandExecutor;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.replication.master.ReplicaDeclaration;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.stream.ReplicaOfSetting.Master;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles REPLICAOF and the REPLICATION subcommands for fencing, and rejects writes and stale reads
 * on a replica.
 */
record ReplicaCommands(ReplicationContext parts, RoleManager upstream) {

  private static final Logger log = LoggerFactory.getLogger(ReplicaCommands.class);
  private static final CommandError READ_ONLY =
      CommandError.of("READONLY You can't write against a read only replica.");
  private static final CommandError STALE =
      CommandError.of(
          "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.");

  /** The epoch that a client has set for its next REPLICAOF. */
  private record CommandEpoch(long value) {}

  void register(DataCommandRegistry registry) {
    CommandGuard.Switch readOnly =
        registry.guard(CommandGuard.GuardStage.READ_ONLY, this::mayWrite);
    CommandGuard.Switch stale = registry.guard(CommandGuard.GuardStage.STALE, this::mayRead);
    registry.onRole(isReplica -> {
      readOnly.set(isReplica);
      stale.set(isReplica);
    });
    registry
        .table(ReplicaCommands.class, "replica.txt")
        .on("replicaof", this::replicaOf)
        .on("slaveof", this::replicaOf)
        .on("replication|demote", this::demote)
        .on("replication|epoch", ReplicaCommands::epoch)
        .on("replication|fence", this::fence)
        .on("replication|fetch", this::fetch)
        .on("replication|unfence", this::unfence)
        .on("replication|help", ReplicaCommands::help);
  }

  private @Nullable CommandError mayWrite(ServerClient client, Command command, Args args) {
    return parts.engine().isReplica()
            // A member's rank describes its data, and no other server would get the write.
            && (parts.settings().readOnly.value() || parts.participant().needsTerm())
            && DataCommandExecutor.changesData(client, command)
        ? READ_ONLY
        : null;
  }

  private @Nullable CommandError mayRead(ServerClient client, Command command, Args args) {
    return parts.engine().isReplica()
            && !parts.settings().serveStale.value()
            && !upstream.links().isLinkUp()
            && !fetches(client, command)
            && !DataCommandExecutor.has(client, command, CommandFlag.STALE)
        ? STALE
        : null;
  }

  private static boolean fetches(ServerClient client, Command command) {
    ReplicaDeclaration declared = client.attachment(ReplicaDeclaration.class);
    return declared != null && declared.fencedIn != 0 && command.name().equals("psync");
  }

  /** REPLICAOF host port, REPLICAOF NO ONE. */
  private void replicaOf(DataCall call) {
    Args args = call.args();
    CommandEpoch given = call.client().attachment(CommandEpoch.class);
    call.client().detach(CommandEpoch.class);
    if (upstream.failover().isActive()) {
      throw CommandError.of("ERR REPLICAOF not allowed while failing over.");
    }
    if (call.client().attachment(LinkRole.class) != null) {
      throw CommandError.of("ERR Command is not valid when client is a replica.");
    }
    long promised = parts.participant().state().promised().epoch();
    if (given != null && given.value() < promised) {
      throw CommandError.of(
          "STALEEPOCH Epoch "
              + given.value()
              + " is over: this server has promised epoch "
              + promised);
    }
    // Supervisors, including Redis Sentinel, send REPLICAOF in a transaction. Such a command may be
    // a retry or predate the fence, so it does not count as an operator's override.
    boolean byOperator = given == null && !call.engine().isInTransaction();
    if (args.is(1, "NO") && args.is(2, "ONE")) {
      if (parts.engine().isReplica()) {
        log.info(
            "MASTER MODE enabled (user request from '{}')", call.client().transport().remote());
        upstream.promote();
      } else if (byOperator) {
        // The operator accepts the loss of those replicas' writes.
        parts.ranking().await(List.of());
      }
      call.reply().ok();
      return;
    }
    Master master = address(args, 1);
    if (given != null
        && upstream.unmanaged().isFenced()
        && given.value() < upstream.unmanaged().fencedIn()) {
      throw stale(given.value());
    }
    boolean sameAsNow = parts.engine().isReplica() && master.sameAs(upstream.master());
    boolean refuses = upstream.hasRefusedMaster();
    if (sameAsNow && !(byOperator && (refuses || upstream.unmanaged().isFenced()))) {
      log.info(
          "REPLICAOF would result into synchronization with the master we are already"
              + " connected with. No operation performed.");
      call.reply().simple("OK Already connected to specified master");
      return;
    }
    upstream.replicateFrom(master, byOperator);
    log.info(
        "REPLICAOF {}:{} enabled (user request from '{}')",
        master.host(),
        master.port(),
        call.client().transport().remote());
    call.reply().ok();
  }

  private static Master address(Args args, int at) {
    CommandError refusal = CommandError.of("ERR Invalid master port");
    long port = args.number(at + 1, refusal);
    if (port < 0 || port > 65_535) {
      throw refusal;
    }
    return new Master(args.text(at), (int) port);
  }

  private static long anyEpochOf(DataCall call) {
    return CommandArguments.numberFrom(1, call.args(), 2, "ERR the epoch must be positive");
  }

  private long epochOf(DataCall call) {
    long epoch = anyEpochOf(call);
    if (!parts.engine().isReplica()) {
      throw CommandError.of("NOTREPLICA This server is a master, and only a replica can be fenced");
    }
    return epoch;
  }

  private CommandError stale(long epoch) {
    long last = upstream.unmanaged().fencedIn();
    return CommandError.of(
        "STALEEPOCH Epoch " + epoch + " is over: this replica was fenced in " + last);
  }

  /**
   * REPLICATION EPOCH epoch: marks the next REPLICAOF as a supervisor's. It lifts no later fence.
   */
  private static void epoch(DataCall call) {
    long epoch =
        CommandArguments.numberFrom(0, call.args(), 2, "ERR the epoch must not be negative");
    call.client().attach(CommandEpoch.class, new CommandEpoch(epoch));
    call.reply().ok();
  }

  /** REPLICATION UNFENCE epoch: resumes replication, unless a later epoch has fenced it since. */
  private void unfence(DataCall call) {
    long epoch = epochOf(call);
    MasterLink link = upstream.links().link();
    if (upstream.unmanaged().isFenced()) {
      if (epoch < upstream.unmanaged().fencedIn()) {
        throw stale(epoch);
      }
      upstream.unfence();
    } else if (parts.participant().isManaged()
        && epoch >= parts.participant().state().promised().epoch()
        && (link == null || link.stage() == MasterLinkStage.HANDSHAKE)) {
      // The running handshake may have started before the master led its term.
      upstream.links().reconnect();
    }
    call.reply().ok();
  }

  /** REPLICATION FENCE epoch. */
  private void fence(DataCall call) {
    long epoch = epochOf(call);
    UnmanagedProtocol now = upstream.unmanaged();
    if (epoch < now.fencedIn() || (epoch == now.fencedIn() && !now.isFenced())) {
      throw stale(epoch);
    }
    if (epoch > now.fencedIn()) {
      try {
        upstream.fence(epoch);
      } catch (IOException e) {
        throw fenceWriteFailed(epoch, e);
      }
    }
    ReplicationHistory history = parts.history();
    call.reply().array(3).bulk(history.id()).integer(history.offset()).integer(epoch);
  }

  /** REPLICATION DEMOTE epoch host port. */
  private void demote(DataCall call) {
    long epoch = anyEpochOf(call);
    Master master = address(call.args(), 3);
    if (upstream.failover().isActive()) {
      throw CommandError.of("ERR REPLICATION DEMOTE not allowed while failing over.");
    }
    if (!parts.engine().isReplica()) {
      if (epoch <= upstream.unmanaged().fencedIn()) {
        throw stale(epoch);
      }
      try {
        upstream.demote(epoch, master);
      } catch (IOException e) {
        throw fenceWriteFailed(epoch, e);
      }
    }
    fence(call);
  }

  private static CommandError fenceWriteFailed(long epoch, IOException cause) {
    log.error("the fence of epoch {} cannot be written: {}", epoch, cause.toString());
    return CommandError.of("ERR the fence cannot be written, so nothing is fenced: see the log");
  }

  /** REPLICATION FETCH epoch host port offset [history]. */
  private void fetch(DataCall call) {
    long epoch = epochOf(call);
    Master source = address(call.args(), 3);
    long offset = call.args().number(5);
    if (call.args().count() > 7) {
      throw CommandError.SYNTAX;
    }
    String history = call.args().count() == 7 ? call.args().text(6) : "";
    boolean promised =
        !history.isEmpty()
            && parts.participant().state().isWaitingIn(epoch)
            && !upstream.links().isLinkUp();
    if (!promised && epoch < upstream.unmanaged().fencedIn()) {
      throw stale(epoch);
    }
    if (!promised
        && (!upstream.unmanaged().isFenced() || epoch != upstream.unmanaged().fencedIn())) {
      throw CommandError.of("ERR this replica is not fenced in epoch " + epoch);
    }
    String obstacle = upstream.links().fetch().refusalReason(epoch, promised);
    if (obstacle != null) {
      throw CommandError.of("ERR " + obstacle);
    }
    upstream.links().fetch().begin(epoch, source, offset, promised ? history : "");
    call.reply().ok();
  }

  private static void help(DataCall call) {
    String[] lines = {
      "REPLICATION <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
      "ADD <id>@<host>:<port>",
      "    Add a replica that has caught up to the replica set of this master.",
      "DEMOTE <epoch> <host> <port>",
      "    Like FENCE, but a master becomes a replica of that server first.",
      "EPOCH <epoch>",
      "    The next REPLICAOF of this connection is refused while fenced in a later epoch.",
      "FENCE <epoch>",
      "    Stop replicating until the next REPLICAOF. Return replication id, offset and epoch.",
      "FETCH <epoch> <host> <port> <offset> [<replid>]",
      "    Get the stream up to <offset> from another replica that is fenced in the same epoch.",
      "LEAD <view> <run-id>",
      "    Start confirming writes as the master of the promised term.",
      "PROMISE <epoch>.<nonce>",
      "    Neither lead nor replicate in an earlier term. INFO shows the promise and the rank.",
      "REMOVE <id>|<host>:<port> [FORCE]",
      "    Remove a stopped server from the replica set. FORCE needs no quorum: it"
          + " must never return.",
      "UNFENCE <epoch>",
      "    Replicate from the former master again, unless fenced in a later epoch.",
      "HELP",
      "    Print this help."
    };
    call.reply().array(lines.length);
    for (String line : lines) {
      call.reply().simple(line);
    }
  }
}
