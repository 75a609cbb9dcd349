package io.sentinelha.core.command;

import io.sentinelha.resp.Reply;
import io.sentinelha.resp.server.Call;
import java.util.List;

/** The reply to SENTINEL HELP. */
final class HelpText {

  private static final List<String> LINES =
      List.of(
          "SENTINEL <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
          "GET-MASTER-ADDR-BY-NAME <name>",
          "    Where the master is now: address and port.",
          "MASTERS",
          "    Every watched master with its state.",
          "MASTER <name>",
          "    One master with its state.",
          "REPLICAS <name>",
          "    The master's replicas with their state.",
          "SENTINELS <name>",
          "    The other supervisors that watch the master.",
          "CKQUORUM <name>",
          "    Whether enough supervisors are there to agree on a failover and to lead it.",
          "HISTORY <name> [COUNT <n>]",
          "    The last failovers of a master, the newest first.",
          "EXPLAIN <name> [<id>]",
          "    All that this supervisor knows of one failover, as JSON; without id, of the last.",
          "STATUS [<name>]",
          "    The state of all groups or of one, what is wrong and what to do, as JSON.",
          "WHATIF <name> [LOSE-ZONE <zone>]",
          "    What would happen if the master died now: who would agree, which replica would win.",
          "PRECHECK <name>",
          "    What would keep nodes from replicating after a switch: logins, versions, ACL users.",
          "FAILOVER <name> [COORDINATED]",
          "    Promote a replica now, whatever the others think; COORDINATED: losing no write.",
          "SWITCHOVER <name> [TO <host> <port>] [TIMEOUT <ms>]",
          "    Promote a replica without losing a write, or leave everything as it is.",
          "PAUSE <name> [<seconds>] [REASON <text>]",
          "    Let no failover of a master begin by itself for so long; orders are carried out.",
          "RESUME <name>",
          "    End that now.",
          "MONITOR <name> <ip> <port> <quorum>",
          "    Begin to watch a master.",
          "REMOVE <name>",
          "    Stop watching a master and forget it.",
          "REMOVE-REPLICA <name> <host:port>",
          "    Forget a replica on all supervisors, until it connects to the master again.",
          "REMOVE-SUPERVISOR <name> <host:port|id>",
          "    Stop counting a stopped supervisor, on all supervisors.",
          "REMOVALS <name> <kind> <subject> <stamp> <state> [...]",
          "    Used between supervisors: the replicas and supervisors that were removed.",
          "SET <name> <option> <value> [<option> <value> ...]",
          "    Change settings of a master: here, or on all members of a cluster.",
          "RESET <pattern>",
          "    Forget replicas and supervisors of matching masters and find them anew.",
          "CLUSTER STATUS | JOIN <name> | LEAVE | FORCE-LEAVE <name> | DISCOVERY ENABLE|DISABLE",
          "    The supervisors that belong together, where they have a list of members.",
          "CONFIG GET <option> | CONFIG SET <option> <value>",
          "    Settings of this supervisor.",
          "FLUSHCONFIG",
          "    Write the configuration file, also if it was deleted.",
          "INFO-CACHE <name> [<name> ...]",
          "    The last INFO of each node of a master, and its age in milliseconds.",
          "IS-MASTER-DOWN-BY-ADDR <ip> <port> <epoch> <runid>",
          "    Used between supervisors: is the master down, and whom do you vote for?",
          "MYID",
          "    The id of this supervisor.",
          "PENDING-SCRIPTS",
          "    Scripts that run or wait.",
          "DEBUG [<period> <milliseconds> ...]",
          "    Show or change the periods of this supervisor's work.",
          "SIMULATE-FAILURE [CRASH-AFTER-ELECTION] [CRASH-AFTER-PROMOTION] [HELP]",
          "    Crash at a marked point of the next failover, to see how the others cope.",
          "HELP",
          "    Print this help.");

  private HelpText() {}

  static void sentinel(Call call) {
    Reply reply = call.reply();
    reply.array(LINES.size());
    LINES.forEach(reply::simple);
  }
}
