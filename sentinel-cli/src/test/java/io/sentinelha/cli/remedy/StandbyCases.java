package io.sentinelha.cli.remedy;

import static io.sentinelha.core.status.FindingCode.SOURCE_STOPPED;
import static io.sentinelha.core.status.FindingCode.SOURCE_UNSUITABLE;
import static io.sentinelha.core.status.FindingCode.STANDBY_BEHIND;
import static io.sentinelha.core.status.FindingCode.STANDBY_DETACHED;
import static io.sentinelha.core.status.FindingCode.STANDBY_DIVERGED;
import static io.sentinelha.core.status.FindingCode.STANDBY_FULL_SYNC;
import static io.sentinelha.core.status.FindingCode.STANDBY_INCOMPLETE;
import static io.sentinelha.core.status.FindingCode.STANDBY_LINK_DOWN;
import static io.sentinelha.core.status.FindingCode.STANDBY_LOGIN;
import static io.sentinelha.core.status.FindingCode.STANDBY_LOSSLESS;
import static io.sentinelha.core.status.FindingCode.STANDBY_NO_LINK;
import static io.sentinelha.core.status.FindingCode.STANDBY_SYNCING;
import static io.sentinelha.core.status.FindingCode.STANDBY_TWO_PRIMARIES;
import static io.sentinelha.core.status.FindingCode.STANDBY_UNFINISHED_SWITCHOVER;
import static io.sentinelha.core.status.FindingCode.STANDBY_WRITABLE;
import static io.sentinelha.core.status.FindingCode.STANDBY_WRONG_SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.Daemon;
import io.sentinelha.group.Ports;
import io.sentinelha.quorum.standby.WriteStop;
import java.nio.file.Files;
import java.nio.file.Path;

/** A standby of one server. */
final class StandbyCases {

  private StandbyCases() {}

  private record Link(Daemon source, Daemon proxy, String address) {}

  private static Link link(RemedyGroup group, String... sourceLines) throws Exception {
    group.serverLines.add("user link on >" + RemedyGroup.PASSWORD + " +@all");
    Daemon source = group.newLoneServer().with(sourceLines).start();
    source.send("MSET key value other value");
    int port = Ports.free(1).get(0);
    group.settings.add("standby-link 127.0.0.1:" + port);
    group.start(2, 1);
    Daemon proxy =
        group
            .newProxy()
            .with(
                "standby-port " + port,
                "source-server " + source.address(),
                "source-user link",
                "source-pass " + RemedyGroup.PASSWORD)
            .start();
    RemedyGroup.eventually(() -> group.run("standby follow --dry-run"));
    return new Link(source, proxy, "127.0.0.1:" + port);
  }

  private static Link follow(RemedyGroup group, String... sourceLines) throws Exception {
    Link link = link(group, sourceLines);
    group.run("standby follow");
    group.awaitHealthy();
    return link;
  }

  @Ends({STANDBY_WRITABLE, STANDBY_INCOMPLETE})
  static void untrueCopy(RemedyGroup group) throws Exception {
    Link link = follow(group, "rename-command DEL erase");
    group.server(0).send("CONFIG SET replica-read-only no");
    group.see(STANDBY_WRITABLE).asNote().paste();
    link.source.send("erase other");
    group.see(STANDBY_INCOMPLETE).paste();
    assertThat(group.server(0).call("EXISTS", "other")).isEqualTo("0");
  }

  @Ends(
      value = {STANDBY_NO_LINK, STANDBY_DETACHED, STANDBY_WRONG_SOURCE},
      slow = true)
  static void strayStandby(RemedyGroup group) throws Exception {
    Link link = follow(group);
    link.proxy.stop();
    group.see(STANDBY_NO_LINK).follow("start the proxies", link.proxy::start);
    group.pause();
    Daemon other = group.newLoneServer();
    group.server(0).send("REPLICAOF 127.0.0.1 " + other.port);
    group.see(STANDBY_DETACHED).paste();
    link.proxy.restartWith("source-server", group.server(0).address());
    group
        .see(STANDBY_WRONG_SOURCE)
        .follow(
            "source-server", () -> link.proxy.restartWith("source-server", link.source.address()));
  }

  @Ends(
      value = {STANDBY_LOSSLESS, STANDBY_NO_LINK},
      slow = true)
  static void editedStandby(RemedyGroup group) throws Exception {
    Link link = follow(group);
    group.supervisor(0).stop();
    group.supervisor(0).without("sentinel standby-link").start();
    group.see(STANDBY_NO_LINK, "has no standby-link").fillIn("HOST:PORT", link.address);
    group.supervisor(0).restartWith("sentinel write-safety", '"' + group.name + "\" lossless");
    group.see(STANDBY_LOSSLESS).paste();
  }

  @Ends(
      value = {STANDBY_LOGIN, SOURCE_UNSUITABLE, STANDBY_LINK_DOWN},
      slow = true)
  static void refusingSource(RemedyGroup group) throws Exception {
    Link link = follow(group);
    link.source.send("ACL SETUSER link resetpass >another");
    group
        .see(STANDBY_LOGIN)
        .follow("reload it", () -> link.proxy.reloadWith("source-pass", "another"));
    link.source.send("ACL SETUSER link -psync", "CLIENT KILL USER link");
    link.proxy.start();
    Shown down = group.see(STANDBY_LINK_DOWN);
    group
        .see(SOURCE_UNSUITABLE)
        .follow("allow PSYNC", () -> link.source.send("ACL SETUSER link +psync"));
    down.awaitEnd();
  }

  @Ends(value = STANDBY_FULL_SYNC, slow = true)
  static void sourceWithMoreDatabases(RemedyGroup group) throws Exception {
    Link link = follow(group);
    link.source.send("CONFIG SET repl-ping-replica-period 3600", "SAVE");
    link.source.restartWith("databases", "32");
    group
        .see(STANDBY_FULL_SYNC, "Raise 'databases'")
        .follow(
            "remove that cause",
            () -> {
              for (Daemon server : group.servers) {
                server.send("SAVE");
                server.restartWith("databases", "32");
                server.awaitInfo("master_link_status:up");
              }
            });
  }

  @Ends(
      value = {STANDBY_BEHIND, STANDBY_SYNCING},
      slow = true)
  static void slowStandby(RemedyGroup group) throws Exception {
    Link link = follow(group);
    link.source.signal("STOP");
    group.see(STANDBY_BEHIND).follow("check the source", () -> link.source.signal("CONT"));
    link.source.send("CONFIG SET rdbcompression no", "DEBUG POPULATE 3000 key 2000");
    group
        .server(0)
        .send("CONFIG SET key-load-delay 50000 loading-process-events-interval-bytes 1024");
    group.attempt("standby follow --discard --yes --timeout 1s");
    group
        .see(STANDBY_SYNCING)
        .follow("wait", () -> group.server(0).send("CONFIG SET key-load-delay 0"));
  }

  @Ends(
      value = {STANDBY_DIVERGED, STANDBY_TWO_PRIMARIES},
      slow = true)
  static void sourceThatLostItsData(RemedyGroup group) throws Exception {
    Link link = follow(group);
    link.source.start();
    group.see(STANDBY_DIVERGED, "--force").paste("--discard");
    link.source.send("SET key value");
    group.server(0).awaitInfo("db0:keys=1");
    link.source.start();
    group.see(STANDBY_DIVERGED, "standby promote").paste("promote");
    link.source.send("SET key another");
    group.see(STANDBY_TWO_PRIMARIES).follow("shut that down", link.source::stop);
  }

  @Ends(value = STANDBY_UNFINISHED_SWITCHOVER, slow = true)
  static void stoppedSource(RemedyGroup group) throws Exception {
    Link link = follow(group);
    link.source.send(
        "CONFIG SET min-replicas-to-write " + new WriteStop(0, 10).stopped().minReplicas());
    Shown unfinished = group.see(STANDBY_UNFINISHED_SWITCHOVER, "Add --source-profile FILE");
    Path login =
        Files.writeString(
            group.directory.resolve("source"), "server-password " + RemedyGroup.PASSWORD);
    unfinished.type(unfinished.command("") + " --source-profile " + login).awaitEnd();
    group.server(0).send("SET key newer");
  }

  @Ends(value = SOURCE_STOPPED, slow = true)
  static void formerPrimary(RemedyGroup group) throws Exception {
    link(group);
    group.server(0).send("SET key older");
    group.onServers(
        "CONFIG SET min-replicas-to-write " + new WriteStop(0, 10).stopped().minReplicas());
    group.see(SOURCE_STOPPED).paste();
  }
}
