package io.sentinelha.core.command;

import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import java.util.List;

/** The reply to SENTINEL HELP. */
final class SentinelHelp {

  private static final List<String> LINES =
      List.of(
          "SENTINEL <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
          "GET-MASTER-ADDR-BY-NAME <name>",
          "    Return the address and port of the current master.",
          "MASTERS",
          "    List all monitored masters and their state.",
          "MASTER <name>",
          "    Show the state of one master.",
          "REPLICAS <name>",
          "    List the master's replicas and their state.",
          "SENTINELS <name>",
          "    List the other supervisors that monitor the master.",
          "CKQUORUM <name>",
          "    Check that enough supervisors are reachable for the quorum and an election.",
          "HISTORY <name> [COUNT <n>] [ALL]",
          "    List the recent failovers of a master, newest first.",
          "EXPLAIN <name> [<id>]",
          "    Return the record of a failover as JSON; by default the latest.",
          "STATUS [<name>]",
          "    Return the state of all groups or one, with problems and remedies, as JSON.",
          "WHATIF <name> [LOSE-ZONE <zone>]",
          "    Predict the votes and the promoted replica if the master failed now.",
          "CAN-STOP <name> [<host:port>]",
          "    Tell whether a data node, or any of them, could stop without stopping writes.",
          NodeCommands.START_ROLE,
          "    Return the role in which a data node should start.",
          NodeCommands.IS_READY,
          "    Return the role of a running data node, if it is usable.",
          NodeCommands.PREPARE_STOP,
          "    Switch over if the data node is the master, and tell whether it may stop.",
          "PRECHECK <name>",
          "    Check passwords, versions and ACL users for problems after a failover.",
          "FAILOVER <name> [COORDINATED | KEEP <host> <port>]",
          "    Promote a replica without the peers' agreement; COORDINATED loses no write.",
          "    KEEP makes that node the master, and erases the data of all others.",
          "SWITCHOVER <name> [TO <host> <port>] [TIMEOUT <ms>]",
          "    Promote a replica without losing a write, or change nothing.",
          "PAUSE <name> [<seconds>] [REASON <text>]",
          "    Suspend automatic failover of a master; manual failovers still work.",
          "RESUME <name>",
          "    Resume automatic failover.",
          "MONITOR <name> <ip> <port> <quorum>",
          "    Start monitoring a master.",
          "REMOVE <name> [FORCE]",
          "    Stop monitoring a master and forget it.",
          "REMOVE-REPLICA <name> <host:port>",
          "    Forget a replica on all supervisors, until it connects to the master again.",
          "REMOVE-SUPERVISOR <name> <host:port|id>",
          "    Stop counting a stopped supervisor, on all supervisors.",
          "REMOVALS <name> <kind> <subject> <stamp> <state> [...]",
          "    Used between supervisors: the replicas and supervisors that were removed.",
          "COPIES <name>",
          "    Used between supervisors: which nodes are current, and which must not be erased.",
          "SUMMARY <name> <summary>",
          "    Used between supervisors: what each knows of a lossless group of Redis servers.",
          "PROXY LIST <name>",
          "    Show the proxies of a master. They use PROXY REPORT and PROXY LEAVE.",
          "STANDBY STATUS <name>",
          "    Show the group's role and its link. 'sentinel standby' uses ROLE and HOLD, peers RECORD.",
          "SET <name> <option> <value> [<option> <value> ...]",
          "    Change settings of a master: here, or on all members of a cluster.",
          "RENAMED-COMMANDS <name>",
          "    Return the names that rename-command gives to the commands of the data nodes.",
          "RESET <pattern>",
          "    Forget replicas and supervisors of matching masters and rediscover them.",
          "CLUSTER STATUS | JOIN <name> | LEAVE | FORCE-LEAVE <name> | DISCOVERY ENABLE|DISABLE",
          "    Show or change the members of the supervisor cluster.",
          "CONFIG GET <option> | CONFIG SET <option> <value>",
          "    Get or set the global settings of this supervisor.",
          "FLUSHCONFIG",
          "    Write the configuration file, even if it was deleted.",
          "INFO-CACHE <name> [<name> ...]",
          "    Return the last INFO of each node of a master, and its age in milliseconds.",
          "IS-MASTER-DOWN-BY-ADDR <ip> <port> <epoch> <runid>",
          "    Used between supervisors: ask whether the master is down, and request a vote.",
          "MYID",
          "    Return the id of this supervisor.",
          "PENDING-SCRIPTS",
          "    List the running and queued scripts.",
          "DEBUG [<period> <milliseconds> ...]",
          "    Show or change this supervisor's internal timers.",
          "SIMULATE-FAILURE [CRASH-AFTER-ELECTION] [CRASH-AFTER-PROMOTION] [HELP]",
          "    Crash at the given point of the next failover, for testing.",
          "HELP",
          "    Print this help.");

  private SentinelHelp() {}

  static void sentinel(CommandCall call) {
    ReplyBuffer reply = call.reply();
    reply.array(LINES.size());
    LINES.forEach(reply::simple);
  }
}
