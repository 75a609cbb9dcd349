package io.sentinelha.cli.remedy;

import static io.sentinelha.core.status.FindingCode.ACL_USERS;
import static io.sentinelha.core.status.FindingCode.AOF_DEFAULT_USER;
import static io.sentinelha.core.status.FindingCode.AOF_REWRITE_FAILED;
import static io.sentinelha.core.status.FindingCode.DUMP_FORMAT;
import static io.sentinelha.core.status.FindingCode.LEFT_ALONE;
import static io.sentinelha.core.status.FindingCode.LOGIN_MISSING;
import static io.sentinelha.core.status.FindingCode.MIXED_VERSIONS;
import static io.sentinelha.core.status.FindingCode.NOT_COMPARED;
import static io.sentinelha.core.status.FindingCode.PERMISSION;
import static io.sentinelha.core.status.FindingCode.PROMOTION_REFUSED;
import static io.sentinelha.core.status.FindingCode.REFUSED;
import static io.sentinelha.core.status.FindingCode.REPLICATION_LOGIN;
import static io.sentinelha.core.status.FindingCode.REPLICA_BEHIND;
import static io.sentinelha.core.status.FindingCode.REPLICA_DOWN;
import static io.sentinelha.core.status.FindingCode.REPLICA_INCOMPLETE;
import static io.sentinelha.core.status.FindingCode.REPLICA_SAVE_FAILED;
import static io.sentinelha.core.status.FindingCode.REPLICA_UNLINKED;
import static io.sentinelha.core.status.FindingCode.SECOND_MASTER;
import static io.sentinelha.core.status.FindingCode.UNCHECKED;
import static io.sentinelha.core.status.FindingCode.WRITES_WOULD_FAIL;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.CliResult;
import io.sentinelha.cli.Daemon;
import io.sentinelha.resp.client.RespClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Faults of replicas, and of the nodes' users and releases. */
final class ReplicaCases {

  private ReplicaCases() {}

  @Ends(
      value = {REPLICA_UNLINKED, REPLICATION_LOGIN, WRITES_WOULD_FAIL},
      slow = true)
  static void brokenLink(RemedyGroup group) throws Exception {
    group.start();
    group.server(1).unlink();
    group.see(REPLICATION_LOGIN).paste();
    group.server(1).send("REPLICAOF 127.0.0.1 " + group.newLoneServer().port);
    group.see(REPLICA_UNLINKED, "REPLICAOF").paste();
    group.awaitHealthy();
    group.set("write-safety guarded");
    group.server(1).unlink();
    group.see(WRITES_WOULD_FAIL).follow("repair those replicas", group.server(1)::relink);
  }

  @Ends(value = REPLICA_DOWN, slow = true)
  static void damagedFile(RemedyGroup group) throws Exception {
    group.start();
    group.set("down-after-milliseconds 3000");
    group.server(0).send("SET key value");
    Daemon replica = group.server(1);
    replica.stop();
    Path dump = Files.writeString(replica.home.resolve("dump.rdb"), "not a snapshot");
    group
        .see(REPLICA_DOWN, "damaged data file")
        .step("move its data files aside", () -> Files.move(dump, dump.resolveSibling("damaged")))
        .follow("start it", replica::start);
    replica.awaitInfo("db0:keys=1");
  }

  @Ends(value = REPLICA_BEHIND, slow = true)
  static void stalledReplica(RemedyGroup group) throws Exception {
    group.start();
    group.server(1).send("CLIENT PAUSE 600000 WRITE");
    group.server(0).send("SET key value");
    group.see(REPLICA_BEHIND).paste();
    group.set("down-after-milliseconds 10000");
    group.server(1).send("CLIENT PAUSE 600000 WRITE");
    group.see(REPLICA_BEHIND, "does not answer").paste();
    group.awaitHealthy();
  }

  @Ends(
      value = {REPLICA_SAVE_FAILED, AOF_REWRITE_FAILED},
      slow = true)
  static void fullDiskOfAReplica(RemedyGroup group) throws Exception {
    group.serverLines.addAll(List.of("appendonly yes", "replica-ignore-disk-write-errors yes"));
    group.start();
    Daemon replica = group.server(1);
    replica.awaitInfo("aof_rewrite_in_progress:0");
    replica.limitFiles(true);
    try (RespClient client = replica.connect()) {
      client.call("BGREWRITEAOF");
    }
    group.see(AOF_REWRITE_FAILED).step("free space", () -> replica.limitFiles(false)).paste();
    replica.limitFiles(true);
    group.server(0).send("SET key value");
    group.see(REPLICA_SAVE_FAILED).follow("free space", () -> replica.limitFiles(false));
  }

  @Ends(value = REPLICA_INCOMPLETE, slow = true)
  static void unsupportedCommand(RemedyGroup group) throws Exception {
    group.serverProgram = Daemon.REDIS_8;
    group.start();
    group.server(1).program = Daemon.BUNDLED;
    group.server(1).start().awaitInfo("master_link_status:up");
    group.server(0).send("VADD vectors VALUES 1 1 element");
    group.server(1).program = Daemon.REDIS_8;
    group
        .see(REPLICA_INCOMPLETE)
        .follow("replace it with a server that supports it", group.server(1)::start);
  }

  @Ends(value = SECOND_MASTER, slow = true)
  static void secondMaster(RemedyGroup group) throws Exception {
    group.start();
    group.pause();
    group.server(1).send("REPLICAOF NO ONE");
    group.see(SECOND_MASTER).paste();
  }

  @Ends(value = LEFT_ALONE, slow = true)
  static void replicaOfAnotherGroup(RemedyGroup group) throws Exception {
    group.start();
    Daemon other = group.newLoneServer().start();
    other.send("SET other data");
    group.server(1).restartWith("replicaof", "127.0.0.1 " + other.port);
    group.see(LEFT_ALONE).paste("REPLICAOF");
    group.server(2).restartWith("replicaof", "127.0.0.1 " + other.port);
    group.see(LEFT_ALONE).paste("remove-replica");
  }

  @Ends(LEFT_ALONE)
  static void keepTheNodeThatIsLeftAlone(RemedyGroup group) throws Exception {
    keepOneCopy(group, 0, "3");
  }

  @Ends(value = LEFT_ALONE, slow = true)
  static void eraseTheNodeThatIsLeftAlone(RemedyGroup group) throws Exception {
    keepOneCopy(group, 1, "0");
  }

  /** An empty replica has taken over, and the former master returns with the only copy. */
  private static void keepOneCopy(RemedyGroup group, int kept, String keys) throws Exception {
    group.settings.add("max-failover-delay 0");
    group.start(2, 1);
    group.server(1).stop();
    Files.deleteIfExists(group.server(1).home.resolve("dump.rdb"));
    group.server(0).send("MSET a 1 b 2 c 3", "SAVE");
    String plan = "failover --dry-run --keep " + group.server(0).address();
    RemedyGroup.eventually(() -> assertThat(group.attempt(plan).out()).contains("(3 keys, "));
    group.server(0).stop();
    group.set("down-after-milliseconds 3000");
    group.server(1).start().awaitInfo("role:master");
    group.server(0).start();
    Shown finding = group.see(LEFT_ALONE);
    String node = group.server(kept).address();

    CliResult unconfirmed = group.attempt("failover --keep " + node);
    assertThat(unconfirmed.status()).isEqualTo(1);
    assertThat(unconfirmed.out()).contains("stays       " + node, "erased  ", "(3 keys, ");
    assertThat(unconfirmed.err()).contains("Add --yes");
    assertThat(group.attempt("failover --dry-run --json --yes --keep " + node).out())
        .contains("FailoverPlan", "replaced");

    finding.type(finding.command("--keep " + node) + " --yes").awaitEnd();
    group.awaitHealthy();
    assertThat(group.server(1 - kept).call("DBSIZE")).contains(keys);
  }

  @Ends(
      value = {ACL_USERS, PERMISSION, PROMOTION_REFUSED, REFUSED},
      slow = true)
  static void permissions(RemedyGroup group) throws Exception {
    group.useSupervisorUser();
    group.start(2, 1);
    group.server(0).send("ACL SETUSER -job;$1 on >secret +get");
    group.see(ACL_USERS).paste("copy-config");
    group.server(1).send("ACL SETUSER -job;$1 +set");
    group.see(ACL_USERS, "deliberate").paste("accepted-differences");
    group.server(0).send("ACL SETUSER supervisor -client|pause");
    group.see(PERMISSION).paste();
    group.server(1).send("ACL SETUSER supervisor -slaveof", "CLIENT KILL USER supervisor");
    group.see(PROMOTION_REFUSED).paste();
    group.server(0).send("ACL SETUSER supervisor -publish");
    group
        .see(REFUSED, "publish")
        .follow("ACL SETUSER", () -> group.server(0).send("ACL SETUSER supervisor +publish"));
    group.awaitHealthy();
  }

  @Ends({NOT_COMPARED, UNCHECKED})
  static void deniedSettings(RemedyGroup group) throws Exception {
    group.useSupervisorUser();
    group.start(2, 1);
    String deny = "ACL SETUSER supervisor -config|get -acl|list";
    group.onServers(deny);
    Shown denied = group.see(NOT_COMPARED, "cannot run ACL and CONFIG");
    denied.paste("set-user");
    group.onServers(deny);
    denied = group.see(NOT_COMPARED, "cannot run ACL and CONFIG there any more");
    assertThat(group.attempt("status").status()).isEqualTo(6);
    denied.paste("accepted-differences");
    group.awaitHealthy();
    assertThat(group.attempt("status").out()).contains("unchecked-settings,unchecked-users");
    String rules = "+config|get +acl|list";
    group.see(UNCHECKED).follow(rules, () -> group.onServers("ACL SETUSER supervisor " + rules));
  }

  @Ends(NOT_COMPARED)
  static void renamedConfig(RemedyGroup group) throws Exception {
    group.serverLines.add("rename-command CONFIG hidden");
    group.start(2, 1);
    Shown hidden = group.see(NOT_COMPARED, "cannot run CONFIG");
    group.awaitHealthy();
    assertThat(group.attempt("status").out()).containsPattern("NOTE .* are not checked");
    hidden.fillIn("NEW_NAME", "hidden");
    group.awaitHealthy();
  }

  @Ends(value = AOF_DEFAULT_USER, slow = true)
  static void defaultUserWithoutRights(RemedyGroup group) throws Exception {
    group.useSupervisorUser();
    group.serverLines.addAll(
        List.of("user admin on >" + RemedyGroup.PASSWORD + " ~* &* +@all", "masteruser admin"));
    group.addToProfile("server-user admin");
    group.start(2, 1);
    group.onServers("ACL SETUSER default off -@all");
    group.see(AOF_DEFAULT_USER).leaving(ACL_USERS).paste();
    group.awaitHealthy();
  }

  @Ends(value = LOGIN_MISSING, slow = true)
  static void firstPassword(RemedyGroup group) throws Exception {
    group.serverLines.removeIf(line -> line.endsWith(RemedyGroup.PASSWORD));
    group.settings.removeIf(setting -> setting.startsWith("auth-pass"));
    group.start();
    group.onServers("CONFIG SET requirepass " + RemedyGroup.PASSWORD);
    Shown missing = group.see(LOGIN_MISSING);
    // The file stands for the answer to the command's prompt.
    Path answer = Files.writeString(group.directory.resolve("answer"), RemedyGroup.PASSWORD);
    missing.type(missing.command("") + " --new-password-file " + answer).awaitEnd();
  }

  @Ends(
      value = {MIXED_VERSIONS, DUMP_FORMAT},
      slow = true)
  static void halfAnUpgrade(RemedyGroup group) throws Exception {
    group.start();
    upgrade(group.server(1));
    Shown dump = group.see(DUMP_FORMAT, "on " + group.server(2).address() + " too");
    Shown versions = group.see(MIXED_VERSIONS);
    dump.follow("run Redis 8", () -> upgrade(group.server(2)));
    group.run("wait");
    versions
        .type(versions.command("switchover"))
        .follow("upgrade " + group.server(0).address(), () -> upgrade(group.server(0)));
  }

  private static void upgrade(Daemon server) throws Exception {
    server.program = Daemon.REDIS_8;
    server.start().awaitInfo("master_link_status:up");
  }
}
