package io.sentinelha.core.status;

import io.sentinelha.core.status.Finding.Severity;
import java.util.Locale;

/**
 * Every kind of finding. {@code make docs} generates docs/findings.md from this list.
 *
 * <p>Scripts and alerts know a constant by its wire name, so a released one is never renamed.
 */
public enum FindingCode {
  FAILING_OVER(
      Section.DOWN,
      "The master is down, and a failover is under way.",
      "Wait, then see the result with `sentinel explain`."),
  OUTAGE(
      Section.DOWN,
      "The master is down and is not being replaced. The text names the obstacle.",
      "Bring the master back with its data, or remove the obstacle."),
  LINE_UNDECIDED(
      Section.DOWN,
      "The `monitor` line was [changed](files.md#a-changed-monitor-line), and the supervisor names no master until it knows what that means.",
      "Start the server in the line, or create its DNS record. If the line is wrong, correct it and restart the supervisor."),
  GROUP_VANISHED(
      Section.DOWN,
      "Every node of the group has been down for 10 minutes. The supervisors never remove a group automatically.",
      "Start its servers. If it was deleted on purpose, run `sentinel remove`."),

  MASTER_UNREACHABLE(
      Section.WRITES,
      "The master does not answer, but is not marked as down yet.",
      "Bring it back, or wait for the failover."),
  WRITES_REFUSED(
      Section.WRITES,
      "Too few replicas keep up for `min-replicas-to-write`, or for a change of the replica set.",
      "Bring a replica back."),
  WRITES_UNCONFIRMED(
      Section.WRITES,
      "Replicas are connected but confirm nothing, so every write waits.",
      "Repair those replicas, and keep the master running."),
  OUT_OF_MEMORY(
      Section.WRITES,
      "The master has reached its memory limit and can evict nothing.",
      "Delete keys, or give it more memory."),
  MEMORY_HIGH(
      Section.WRITES,
      "The master uses over 90% of its `maxmemory`, and can evict nothing.",
      "Delete keys, or give it more memory."),
  MAX_CLIENTS(
      Section.WRITES,
      "The master has reached `maxclients`.",
      "Close connections, or raise the limit."),
  SAVE_FAILED(
      Section.WRITES,
      "The master cannot write its snapshot or append-only file.",
      "Free disk space without deleting data files, or fix the error in its log."),
  BUSY(
      Section.WRITES,
      "A script or function blocks the master.",
      "Wait, or send `SCRIPT KILL` or `FUNCTION KILL`."),
  LOADING(
      Section.WRITES,
      "The master is loading its data.",
      "Wait. A restart would begin the load again."),
  CERTIFICATE_EXPIRED(
      Section.WRITES,
      "The certificate of a node or supervisor has expired or is not valid yet, so new TLS connections fail.",
      "Replace its files, and have the process load them."),
  MASTER_IS_REPLICA(
      Section.WRITES,
      "The master has been made a replica of another server, or is held back because it has restarted with less data.",
      "Wait for the supervisors to adopt that server, or send `REPLICAOF NO ONE` if this one has the right data."),
  PROXY_REFUSED(
      Section.WRITES,
      "The master refuses a proxy's own login or commands. It is critical if the proxy needs them to confirm writes, and only a note for a proxy without a login.",
      "Correct `masteruser` and `masterauth` in the proxy, or that user's rights on the servers."),
  PROXY_UNCONFIRMED(
      Section.WRITES,
      "A proxy answers writes with `UNCONFIRMED`, because too few replicas confirm them.",
      "Repair the replicas, or lower a `wait-replicas` that exceeds their number."),
  PROXY_UNREACHABLE_MASTER(
      Section.WRITES,
      "A proxy cannot reach a master that the supervisor reaches.",
      "Check the network from the proxy's machine, and its TLS settings."),
  NO_TERM(
      Section.WRITES,
      "The master of a lossless group confirms no write until a view change has confirmed it.",
      "Start the servers and supervisors that are down, with their data."),
  WRITES_LOST(
      Section.WRITES,
      "The master came back without data that a replica had, and waits for that replica.",
      "Start that replica."),

  DISAGREEMENT(
      Section.LOSS,
      "Supervisors name different masters, so their clients may write to different servers.",
      "Repair the network between them. If their files differ, name the server with the right data in every `sentinel monitor` line."),
  SECOND_MASTER(
      Section.LOSS,
      "Another node of the group reports the master role. It is critical if that node takes writes.",
      "Stop writing to it, and copy what you need before it is made a replica."),
  AOF_DEFAULT_USER(
      Section.LOSS,
      "A restart would skip transactions and scripts in the append-only file, because [the user `default` may not run them](security.md#the-default-user-and-the-append-only-file).",
      "Give that user all rights with `sentinel set-user`. It can stay disabled."),

  NO_QUORUM(
      Section.FAILOVER,
      "Fewer supervisors are usable than the quorum.",
      "Start or repair the others, or lower the quorum to the majority."),
  NO_MAJORITY(
      Section.FAILOVER,
      "The usable supervisors are no majority, so none can be elected.",
      "Start or repair the others, or the network to them."),
  CLUSTER_NO_MAJORITY(
      Section.FAILOVER,
      "The supervisor cannot reach a majority of its cluster.",
      "Start the members, or repair the connections."),
  NO_REPLICA(
      Section.FAILOVER,
      "No replica is known or eligible, or none has all of the master's data.",
      "Add, start or repair a replica. `sentinel what-if` shows why each is excluded."),
  SIDECAR_ADDRESS(
      Section.FAILOVER,
      "The master lists replicas at a loopback address with its own port, as behind a [service mesh](install.md#service-meshes). They are not monitored. It is critical if no other replica is known.",
      "Set `replica-announce-ip` on every server."),
  TOO_FEW_SERVERS(
      Section.FAILOVER,
      "Without its master, a lossless group could not prove that it has every acknowledged write.",
      "Start the missing members with their data, or add a replica while the master works."),
  PROMOTION_REFUSED(
      Section.FAILOVER,
      "Every eligible replica would refuse `SLAVEOF` from the supervisors.",
      "Grant the permission, or configure the renamed command."),
  WRITES_WOULD_FAIL(
      Section.FAILOVER,
      "After a failover, too few replicas would be left to confirm writes.",
      "Repair the replicas or add one, and stop no other server until then."),
  LOGIN_REFUSED(
      Section.FAILOVER,
      "The master is running but refuses the supervisors' login.",
      "Correct `auth-pass` and `auth-user`."),
  MASTER_REJECTS(
      Section.FAILOVER,
      "The master is running but answers the supervisors with another error, or TLS fails.",
      "Fix the error that the text quotes."),
  PAUSED(
      Section.FAILOVER,
      "Automatic failover is held back by a pause, the cooldown, or a wait that protects data.",
      "End a pause with `sentinel resume`. Otherwise wait."),

  STANDBY_LINK_DOWN(
      Section.STANDBY,
      "The standby's head does not replicate from the source. The text has the link's reason.",
      "Repair the source, the network or the login. The standby keeps its data."),
  STANDBY_SYNCING(
      Section.STANDBY, "The standby's head is receiving or loading a snapshot.", "Wait."),
  STANDBY_BEHIND(
      Section.STANDBY,
      "The link is up, but the standby has not had all of the source's data for 30 s.",
      "Check the source, the network, and the CPU of the head and the proxy."),
  STANDBY_DIVERGED(
      Section.STANDBY,
      "The link refuses to sync, because the source lacks data that the standby has, or because it cannot tell.",
      "[Decide which site has the right data](second-site.md#if-the-source-loses-its-data)."),
  STANDBY_TWO_PRIMARIES(
      Section.STANDBY,
      "Both sites take writes, as when a site returns after `standby promote`.",
      "[Make the older site the standby](second-site.md#after-a-disaster)."),
  STANDBY_NO_LINK(
      Section.STANDBY,
      "The standby has no `standby-link`, or no proxy with a link reports to the supervisor.",
      "Set `standby-link`, or start the proxies."),
  STANDBY_WRONG_SOURCE(
      Section.STANDBY,
      "The standby's proxies name different sources, or one names a source that the standby has not copied.",
      "Correct `source-server` or `source-sentinels` in that proxy, and restart it."),
  STANDBY_DETACHED(
      Section.STANDBY,
      "The standby's head runs as a master, or replicates from another server than the link.",
      "Stop writing to it. If the link has moved, correct `standby-link`."),
  STANDBY_INCOMPLETE(
      Section.STANDBY,
      "A node of the standby could not run a command of the source, so their data differs.",
      "Make the nodes support the command, and [start a full sync](second-site.md#a-skipped-command)."),
  STANDBY_WRITABLE(
      Section.STANDBY,
      "A node of the standby would take writes, which the source never gets. This is only a note.",
      "Set `replica-read-only yes`. If clients have written there, [start a full sync](second-site.md#a-writable-standby)."),
  STANDBY_LOGIN(
      Section.STANDBY,
      "A link's new connections to the source fail, as after a change of its password.",
      "Correct the `source-*` logins or certificates in each proxy, and reload it. If the source has lost the link's user, add it again."),
  STANDBY_FULL_SYNC(
      Section.STANDBY,
      "Full syncs keep failing, or no server of the source could send a true copy.",
      "Remove the cause that the text names."),
  STANDBY_LOSSLESS(
      Section.STANDBY,
      "A standby is configured as lossless.",
      "Set `write-safety guarded` until it is a primary."),
  STANDBY_UNFINISHED_SWITCHOVER(
      Section.STANDBY,
      "The source is stopped, and this group is still a standby, so no site takes writes.",
      "Run `sentinel standby switchover` again, or add `--abort`."),
  SOURCE_UNSUITABLE(
      Section.STANDBY,
      "The source refuses `PSYNC`, which a sync needs, or `CONFIG`, which a switchover needs. The latter is only a note.",
      "Allow the command, or [move in another way](moving-in.md#which-sources-can-be-used)."),
  SOURCE_STOPPED(
      Section.STANDBY,
      "A switchover to its standby has stopped this group's writes.",
      "If the other site is the primary, shut this group down, or make it the standby."),
  START_WAITS(
      Section.NODE,
      "The supervisor has made a node's start hook or pod wait for more than 10 s.",
      "Follow the advice, which is the same as in that node's log."),
  REPLICA_DOWN(
      Section.NODE,
      "A replica is down, unreachable at the address that it announces, or rejects the supervisors.",
      "Start or [repair](when-something-breaks.md#a-server-does-not-start) it. If it is gone for good, run `sentinel remove-replica`."),
  REPLICA_UNLINKED(
      Section.NODE,
      "A replica is running but does not replicate from the master.",
      "Wait for its sync. If that fails, see its log."),
  REPOINTING(Section.NODE, "Replicas are being reconfigured for a new master.", "Wait."),
  REPLICA_BEHIND(
      Section.NODE,
      "A connected replica has not confirmed the writes of 3 s ago.",
      "If this lasts, check its disk, CPU and network."),
  REPLICA_SAVE_FAILED(
      Section.NODE,
      "A replica cannot write its append-only file.",
      "Free disk space without deleting data files, or fix the error in its log."),
  AOF_REWRITE_FAILED(
      Section.NODE,
      "A node's last rewrite of its append-only file failed. If it was the first, the node has no such file.",
      "Free disk space without deleting data files, or fix the error in its log."),
  REPLICA_INCOMPLETE(
      Section.NODE,
      "A replica could not run a command of the master, so it lacks data.",
      "Replace it with a server that supports the command."),
  LEFT_ALONE(
      Section.NODE,
      "The supervisors do not make a node a replica, because that would erase data which the master may lack.",
      "Decide which data to keep, and name that node in `sentinel failover --keep`. Remove an unrelated server."),
  SETTING_DRIFT(
      Section.NODE,
      "A replica's settings differ from the master's.",
      "Run `sentinel copy-config`, or [accept the difference](operations.md#accept-a-difference)."),
  ACL_USERS(
      Section.NODE,
      "A replica's ACL users differ from the master's.",
      "Run `sentinel copy-config`, or [accept the difference](operations.md#accept-a-difference)."),
  NOT_COMPARED(
      Section.NODE,
      "The nodes' settings and users could not be read. This is a note, unless a node refuses what the supervisor could read before.",
      "Ask again. If a node refuses `CONFIG GET` or `ACL LIST`, [allow that or accept it](operations.md#nodes-that-hide-their-settings)."),
  LOGIN_MISSING(
      Section.NODE,
      "The master requires a password that its replicas or supervisors lack. Only their open connections still work.",
      "Run `sentinel change-password`."),
  CERTIFICATE_EXPIRING(
      Section.NODE,
      "A certificate expires soon.",
      "Replace its files, and have the process load them."),
  AUTHORITY_EXPIRING(
      Section.NODE,
      "The root authority of a supervisor's certificate expires within a year. This is only a note.",
      "Replace it on all machines and clients, as `sentinel init DIR --replace-authority` does."),
  TLS_HANDSHAKE(
      Section.NODE,
      "Open connections to a node or supervisor work, but a new TLS connection fails.",
      "Check its certificate, the authorities that each side trusts, and the port."),
  TLS_RECONNECT(
      Section.NODE,
      "With its present TLS settings or certificate, a node could not open a new replication link.",
      "Correct the setting or the certificate that the text names, before the open link breaks."),
  REFUSED(
      Section.NODE,
      "A node or peer refuses this supervisor's login or one of its commands.",
      "Fix the error that the text quotes."),

  SUPERVISOR_DOWN(
      Section.SUPERVISOR,
      "Another supervisor is down, unreachable, or rejects this one.",
      "Start it, or repair the network or login. If it is gone for good, run `sentinel remove-supervisor`."),
  SUPERVISOR_ABSTAINS(
      Section.SUPERVISOR,
      "Another supervisor cannot lead a failover: it cannot save its state, or is in tilt mode.",
      "See its log."),
  MEMBER_DOWN(
      Section.SUPERVISOR,
      "A member of the cluster sends no heartbeats.",
      "Start it, or repair the connection. If it is gone for good, run `sentinel cluster force-leave`."),
  NO_CLUSTER(
      Section.SUPERVISOR,
      "The supervisor has not joined a cluster, or has left it.",
      "Start the others and check the `cluster.*` settings, or run `sentinel discovery enable`."),
  UNSAVED(
      Section.SUPERVISOR,
      "The supervisor cannot save its state, so it does not vote.",
      "Free disk space, or fix the file permissions."),
  GROUP_UNKNOWN(
      Section.SUPERVISOR,
      "Data nodes keep asking for their roles in a group that the supervisor does not monitor, as after it has lost its state.",
      "Add the group again with `sentinel monitor`, or upgrade its Helm release."),
  CLIENTS_REFUSED(
      Section.SUPERVISOR,
      "A supervisor or a proxy has reached `maxclients`, and refuses new connections.",
      "Close connections, or raise the limit."),
  SAME_ID(
      Section.SUPERVISOR,
      "Two supervisors have one ID, so they count as one voter.",
      "Stop the copy. Delete `sentinel myid` from its file, and empty its `--state-dir` if that was"
          + " copied too. Then restart both."),
  TILT(
      Section.SUPERVISOR,
      "The supervisor has stalled for seconds, and starts no automatic failover until tilt mode ends.",
      "Give it enough CPU time, and keep it out of swap."),
  ANNOUNCE(
      Section.SUPERVISOR,
      "The supervisor announces an address at which it does not listen.",
      "Make `bind`, `sentinel announce-ip` and `sentinel announce-port` agree."),
  HELLO_IGNORED(
      Section.SUPERVISOR,
      "Another supervisor names a master that this one does not accept.",
      "Make the sender a member, or separate the two groups."),
  HELLO_REJECTED(
      Section.SUPERVISOR,
      "Hellos keep arriving with a wrong signature, or without a required one.",
      "Give every supervisor the same `sentinel hello-secret`, or stop the client that publishes them."),

  FEW_SUPERVISORS(
      Section.SETUP,
      "With fewer than three supervisors, losing one disables automatic failover.",
      "Run three, on three machines."),
  QUORUM_HIGH(
      Section.SETUP,
      "The quorum is above the majority, so fewer supervisors may fail.",
      "Set it to the majority."),
  QUORUM_LOW(
      Section.SETUP,
      "With quorum 1, one supervisor with a bad network can fail over a healthy master.",
      "Set it to the majority."),
  PRIORITIES_ZERO(
      Section.SETUP,
      "Every replica has priority 0, so none is ever promoted.",
      "Set `replica-priority 100` on one."),
  PRIORITY_0_CONFIRMS(
      Section.SETUP,
      "At `lossless`, a replica of priority 0 may alone have the last write. A failover then waits until another server has copied it.",
      "Give it a high `replica-priority` instead."),
  PRIORITIES_DIFFER(
      Section.SETUP,
      "Redis Sentinel can promote the preferred replica although another has more writes.",
      "Give all replicas one priority, or replace Redis Sentinel."),
  ONE_HOST(
      Section.SETUP,
      "The master and all replicas that could replace it share a host.",
      "Move a replica."),
  NEAR_MAX_CLIENTS(
      Section.SETUP,
      "A data node, a supervisor or a proxy uses 90% of its `maxclients`. This is only a note, which `status` shows too.",
      "Close connections, or raise the limit."),
  LOOPBACK_NODE(
      Section.SETUP,
      "Some nodes are known by loopback addresses and others are not, so clients on other machines could be given one that they cannot use. This is only a note.",
      "Set `replica-announce-ip` on such a replica. For the master, change the `sentinel monitor` line."),
  NO_GUARD(
      Section.SETUP,
      "A partitioned master keeps accepting writes, which a failover then discards.",
      "Set `write-safety guarded`."),
  GUARD_WINDOW(
      Section.SETUP,
      "A partitioned master accepts writes for longer than it takes to replace it.",
      "Lower `min-replicas-max-lag`, or raise `down-after-milliseconds`."),
  GUARD_TIGHT(
      Section.SETUP,
      "The guard needs every replica, so a new master would refuse writes.",
      "Add a replica."),
  LOSSLESS_INACTIVE(
      Section.SETUP,
      "`write-safety` asks for guarantees that are not in effect.",
      "Let all replicas connect, keep `sync-requires-term` on, and allow any command that it names. For `linearizable`, run the bundled server on every node."),
  LOSSLESS_NO_WAIT(
      Section.SETUP,
      "A lossless group of Redis or Valkey has no proxy, or one that acknowledges writes too early. It is only a note if the supervisor has never seen a proxy of the group.",
      "Start a proxy, or remove `wait-replicas` from its file and reload it."),
  LOSSLESS_START_ROLE(
      Section.SETUP,
      "A server of such a group has restarted with a role, so it could have spread a loss of its data.",
      "Install the start hook, or add `--replicaof 127.0.0.1 0` to its command line. Then restart it."),
  LOSSLESS_BYPASSED(
      Section.SETUP,
      "Clients write to the master of such a group without a proxy.",
      "Connect them to a proxy."),
  LOSSLESS_UNVERIFIED(
      Section.SETUP,
      "A note: a condition of the lossless guarantee [could not be checked](lossless-redis.md#check-that-it-is-in-effect).",
      "Follow the note, or check that condition yourself."),
  LOSSLESS_OFF(
      Section.SETUP,
      "The master has `sync-replicas`, but a failover can still lose acknowledged writes.",
      "Set `write-safety lossless` on every supervisor."),
  PERSISTENCE_WEAK(
      Section.SETUP,
      "In a lossless group, a restart or reboot of a node counts as a loss of its data.",
      "Set `appendonly yes` and `appendfsync always` there."),
  ZONE_MAJORITY(
      Section.SETUP,
      "One zone holds so many supervisors that the others could not fail over without it.",
      "Spread them over at least three zones."),
  ZONE_WITHOUT_REPLICA(
      Section.SETUP,
      "`zone-policy` is `require`, but the master's zone has no replica to promote.",
      "Add one there, or set `zone-policy prefer`."),
  ONE_ZONE(
      Section.SETUP,
      "The master and all replicas that could replace it share a zone.",
      "Move a replica."),
  ZONE_UNKNOWN(
      Section.SETUP,
      "A zone rule is set, but the zone of a node is not known.",
      "Set `availability-zone` on it, or list it in `node-zones`."),
  FAILBACK_ZONE_EMPTY(
      Section.SETUP,
      "No node is known in the `failback-zone`.",
      "Add a replica there, or name another zone."),

  TILTED(
      Section.PROCESS,
      "It has been in tilt mode since it started.",
      "Give it enough CPU time, and keep it out of swap. A restart then clears the count."),
  CONFIG(
      Section.PROCESS, "Its configuration file caused a warning.", "Change the file, and restart."),
  CONFIG_OUTDATED(
      Section.PROCESS,
      "Commands have changed settings that its configuration file does not show.",
      "Update the file with `sentinel show-config`, and restart."),
  VIEW_UNSAVED(
      Section.PROCESS,
      "It could not save which replicas are current, or the replica set of a lossless group.",
      "Make its state directory writable, and send it `SENTINEL FLUSHCONFIG`."),
  TLS_NAMES_UNCHECKED(
      Section.PROCESS,
      "It sends passwords to any server with a certificate of a trusted authority.",
      "Add `sentinel tls-verify-hostnames yes` or `tls-expected-peer-name`."),
  HELLO_UNAUTHENTICATED(
      Section.PROCESS,
      "It accepts plain hellos, so a login that may publish on a data node could steer it. This is only a note.",
      "Set `sentinel hello-secret`, and then drop `sentinel hello-auth optional`."),
  HELLO_SECRET_PUBLIC(
      Section.PROCESS,
      "Its hello secret is a master's name or a placeholder, so any client can sign hellos.",
      "Change `sentinel hello-secret` on every supervisor, in three steps."),
  OPEN_FILES(
      Section.PROCESS,
      "Its limit of open files is too low for `maxclients`.",
      "Raise `ulimit -n`, or `LimitNOFILE` in its unit."),
  DISK(Section.PROCESS, "Less than 32 MB are free for its state.", "Free disk space."),
  SWAPPED(
      Section.PROCESS,
      "It is partly in swap.",
      "Set `MemorySwapMax=0` in its unit, or add memory."),
  DISCOVERY(
      Section.PROCESS,
      "It cannot discover new cluster members.",
      "Check the `cluster.*` settings."),

  DUMP_FORMAT(
      Section.PRECHECK,
      "A node could not load the dump of the master, or of a replica that could replace it.",
      "Upgrade that node."),
  REPLICATION_LOGIN(
      Section.PRECHECK,
      "A node could not log in to the master, or to a replica that could replace it.",
      "Correct `masteruser` and `masterauth`, or the user's rights."),
  REPLICATION_TLS(
      Section.PRECHECK,
      "`tls-replication` differs between two nodes.",
      "Give all nodes the same value."),
  PERMISSION(
      Section.PRECHECK,
      "A node denies or does not know a command that the supervisors need.",
      "Grant it, or configure its new name with `sentinel rename-command`."),
  MIXED_VERSIONS(
      Section.PRECHECK,
      "The data nodes run different release series.",
      "Finish the upgrade in the order that the remedy lists."),
  UNCHECKED(
      Section.PRECHECK,
      "A node did not answer these checks, or a node or the supervisor did not allow them.",
      "Wait for the node, grant the permission that the remedy names, or compare the nodes yourself."),
  EARLY_FULL_SYNC(
      Section.PRECHECK,
      "The master runs without a delay of full syncs, so a [quick restart](failover.md#when-the-master-restarts) is safe only if its file keeps the one that the supervisors save. This is only a note.",
      "Start servers through `sentinel hook`, turn `appendonly` on, or delay full syncs."),
  LONG_SYNC_TIMEOUT(
      Section.PRECHECK,
      "`sync-replicas-timeout` outlasts the timeouts of common libraries, which then [send a write again](clients.md#timeouts-and-errors). This is only a note.",
      "Lower it to 2000, or raise the timeouts of the applications."),

  SETTINGS_DIFFER(
      Section.COMPARISON,
      "Supervisors have different settings for one master. It is a warning for `write-safety`, and otherwise advice.",
      "Choose one value with `sentinel set --all`."),
  MIXED_SUPERVISORS(
      Section.COMPARISON, "The supervisors run different versions.", "Finish the upgrade."),
  NOT_ASKED(
      Section.COMPARISON,
      "A supervisor did not give its status to the command. It is a warning if it accepted the connection, and did not answer in time.",
      "Correct the login that it refuses, or check it from its own machine."),
  CLOCK(
      Section.COMPARISON,
      "A supervisor's clock differs from this machine's by more than 1 s.",
      "Run NTP on both."),
  RESTART_LOSES_DATA(
      Section.COMPARISON,
      "Under Redis Sentinel, a master without an append-only file can restart and empty its replicas.",
      "Turn `appendonly` on, or keep the master from restarting automatically."),
  STALE_REPLICA_WINS(
      Section.COMPARISON,
      "Redis Sentinel would promote a replica that lacks data.",
      "Give it `replica-priority 0` until it has caught up.");

  /** The sections of the reference. */
  public enum Section {
    DOWN("The master is down"),
    WRITES("Writes fail"),
    LOSS("Writes can be lost"),
    FAILOVER("No failover would work"),
    NODE("A node is degraded"),
    SUPERVISOR("A supervisor is degraded"),
    STANDBY("A standby or a stopped source"),
    SETUP("Weak points of a group"),
    PROCESS("Weak points of a supervisor"),
    PRECHECK("Checks before a switchover"),
    COMPARISON("Found only by the command line");

    final String title;

    Section(String title) {
      this.title = title;
    }
  }

  final Section section;

  /** For the reference, in Markdown. A finding has its own text and remedy, with addresses. */
  final String meaning;

  final String usualRemedy;

  private final String wireName = name().toLowerCase(Locale.ROOT).replace('_', '-');

  FindingCode(Section section, String meaning, String usualRemedy) {
    this.section = section;
    this.meaning = meaning;
    this.usualRemedy = usualRemedy;
  }

  /** As in JSON and metrics, such as {@code no-replica}. */
  public String wireName() {
    return wireName;
  }

  public boolean is(Finding finding) {
    return is(finding.code());
  }

  public boolean is(String code) {
    return wireName.equals(code);
  }

  /**
   * The notes that only {@code doctor} lists, which have no bearing on a switchover either. For
   * those that {@code status} lists too, see {@link Finding#isNote}.
   */
  public static boolean isNote(String code) {
    return EARLY_FULL_SYNC.is(code)
        || LONG_SYNC_TIMEOUT.is(code)
        || LOSSLESS_UNVERIFIED.is(code)
        || HELLO_UNAUTHENTICATED.is(code)
        || NEAR_MAX_CLIENTS.is(code)
        || LOOPBACK_NODE.is(code);
  }

  public Finding critical(String text, String remedy) {
    return critical(text, Remedy.of(remedy));
  }

  public Finding critical(String text, Remedy remedy) {
    return Finding.of(Severity.CRITICAL, wireName, text, remedy);
  }

  public Finding warning(String text, String remedy) {
    return warning(text, Remedy.of(remedy));
  }

  public Finding warning(String text, Remedy remedy) {
    return Finding.of(Severity.WARNING, wireName, text, remedy);
  }

  public Finding advice(String text, String remedy) {
    return advice(text, Remedy.of(remedy));
  }

  public Finding advice(String text, Remedy remedy) {
    return Finding.of(Severity.ADVICE, wireName, text, remedy);
  }

  public Finding note(String text, String remedy) {
    return advice(text, remedy).asNote();
  }

  public Finding note(String text, Remedy remedy) {
    return advice(text, remedy).asNote();
  }

  public Finding of(Severity severity, String text, String remedy) {
    return of(severity, text, Remedy.of(remedy));
  }

  public Finding of(Severity severity, String text, Remedy remedy) {
    return Finding.of(severity, wireName, text, remedy);
  }

  /** A critical finding that shares the impact and the command of its cause. */
  public Finding causedBy(Finding cause, String text, String remedyPrefix) {
    return critical(text, cause.steps().after(remedyPrefix))
        .causing(cause.impact())
        .from(cause.since());
  }
}
