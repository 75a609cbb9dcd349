package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ManagedGroup.OK;
import static io.sentinelha.server.replication.ManagedGroup.assertConfirms;
import static io.sentinelha.server.replication.ManagedGroup.assertUnconfirmed;
import static io.sentinelha.server.replication.ManagedGroup.isCaughtUp;
import static io.sentinelha.server.replication.ManagedGroup.member;
import static io.sentinelha.server.replication.ManagedGroup.replicaOf;
import static io.sentinelha.server.replication.ManagedGroup.report;
import static io.sentinelha.server.replication.ManagedGroup.until;
import static io.sentinelha.server.replication.ManagedGroup.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.View;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which servers confirm writes, and how a server joins and leaves a lossless group. */
final class MembershipTest extends ManagedGroupFixture {

  private void awaitCommitted(int k, Member... members) {
    until(() -> view(a).sets().equals(List.of(new ReplicaSet(k, List.of(members)))));
  }

  private void add(ReplicationTestNode server) throws IOException {
    Member member = member(server);
    until(() -> a.line("REPLICATION ADD " + member).equals(OK));
  }

  @Test
  void aReplicaConfirmsOnlyAfterAQuorumOfTheOldSetHasAddedIt() throws Exception {
    a.line("CONFIG SET sync-member-timeout 0");
    ReplicationTestNode d = group.start();
    assertThat(a.line("REPLICATION ADD " + member(d))).contains("has not caught up");
    assertThat(b.line("REPLICATION ADD " + member(d))).startsWith("-NOTLEADING");
    group.attach(a, d);
    Member second = member(b);
    Member third = member(c);
    group.stop(b);
    group.stop(c);
    assertUnconfirmed(a, "SET k w");

    add(d);
    assertUnconfirmed(a, "SET k x");
    assertThat(view(a).sets()).hasSize(2);

    b = group.start(b.port(), replicaOf(a));
    awaitCommitted(1, member(a), second, third, member(d));
    group.stop(b);
    assertConfirms(a);
  }

  @Test
  void aServerThatLostItsDiskReplacesTheMemberAtItsAddress() throws Exception {
    Member lost = member(c);
    group.stop(c);
    ManagedGroup.delete(group.directory(c.port()));
    c = group.start(c.port(), replicaOf(a));
    assertThat(member(c)).isNotEqualTo(lost);

    add(c);

    awaitCommitted(1, member(a), member(b), member(c));
    group.stop(b);
    assertConfirms(a);
  }

  @Test
  void removeTakesOutAStoppedServerAndLeavesAWriteQuorum() throws Exception {
    Member second = member(b);
    String remove = "REPLICATION REMOVE " + member(c).address();
    until(() -> a.line("WAIT 2 0").equals(":2\r\n"));
    assertThat(a.line(remove)).contains("stop it first");
    assertThat(a.line("REPLICATION REMOVE unknown")).contains("no such member");
    assertThat(a.line(remove + " NOW")).startsWith("-ERR syntax");
    group.stop(c);

    until(() -> a.line(remove).equals(OK));

    awaitCommitted(1, member(a), second);
    group.stop(b);
    until(() -> a.line("REPLICATION REMOVE " + second.id()).contains("too few members"));
  }

  @Test
  void forceCompletesAChangeThatTheOldSetCannotAgreeTo() throws Exception {
    a.line("CONFIG SET sync-member-timeout 0");
    ReplicationTestNode d = group.start();
    group.attach(a, d);
    List<Member> gone = List.of(member(b), member(c));
    group.stop(b);
    group.stop(c);
    add(d);
    until(() -> a.number("connected_slaves") == 1);

    for (Member member : gone) {
      assertThat(a.line("REPLICATION REMOVE " + member.id() + " FORCE")).isEqualTo(OK);
    }

    awaitCommitted(1, member(a), member(d));
    assertConfirms(a);
  }

  @Test
  void forceNeverEmptiesAReplicaSet() throws Exception {
    View next = group.promise(a, b).nextView();
    Member alone = member(b);
    group.stop(b);
    List<ReplicaSet> sets = List.of(new ReplicaSet(1, List.of(alone)), next.newestSet());
    View joint = new View(next.era(), next.term(), 0, sets);
    assertThat(a.line("REPLICATION LEAD " + joint + " " + a.info("run_id"))).isEqualTo(OK);

    assertThat(a.line("REPLICATION REMOVE " + alone.id() + " FORCE")).contains("too few members");
    assertThat(view(a).sets()).isEqualTo(sets);
  }

  @Test
  void anAbsentMemberTimesOutWhileMoreThanTwoKPlusOneRemain() throws Exception {
    ReplicationTestNode d = group.start();
    group.attach(a, d);
    add(d);
    awaitCommitted(1, member(a), member(b), member(c), member(d));
    a.line("CONFIG SET sync-member-timeout 1");
    Member fourth = member(d);

    group.stop(c);
    group.stop(d);

    awaitCommitted(1, member(a), member(b), fourth);
    assertConfirms(a);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewMemberAtAnotherAddressTakesThePlaceOfAStoppedOne(boolean joinsFirst) throws Exception {
    a.line("CONFIG SET sync-member-timeout 3600");
    if (!joinsFirst) {
      group.stop(c);
    }
    ReplicationTestNode d = group.start();
    group.attach(a, d);
    add(d);
    group.stop(c);

    awaitCommitted(1, member(a), member(b), member(d));

    until(() -> isCaughtUp(b, a) && isCaughtUp(d, a));
    group.stop(a);
    group.elect(d, b);
    assertConfirms(d);
  }

  @Test
  void loweringKResumesWritesWhileAReplicaIsDown() throws Exception {
    a.line("CONFIG SET sync-replicas 2");
    awaitCommitted(2, member(a), member(b), member(c));
    group.stop(c);
    assertUnconfirmed(a, "SET k w");

    a.line("CONFIG SET sync-replicas 1");

    assertConfirms(a);
  }

  @Test
  void syncReplicasOnTheMasterChangesKAtOnce() throws Exception {
    Member third = member(c);
    group.stop(c);

    a.line("CONFIG SET sync-replicas 2");
    assertUnconfirmed(a, "SET k w");

    c = group.start(c.port(), replicaOf(a));
    awaitCommitted(2, member(a), member(b), third);
    assertConfirms(a);
    a.line("CONFIG SET sync-replicas 1");
    awaitCommitted(1, member(a), member(b), third);
    group.stop(c);
    assertConfirms(a);
  }

  @Test
  @NeedsRedis
  void aSubReplicaAndARedisServerReplicateButNeverConfirm() throws Exception {
    String stored = Files.readString(group.viewFile(b));
    ReplicationTestNode sub = group.start().follow(b).linked();
    try (ReplicationTestNode redis =
        ReplicationTestNode.real(directory.resolve("redis")).follow(a).linked()) {
      assertConfirms(a);
      sub.caughtUpWith(a);
      assertThat(sub.digest()).isEqualTo(a.digest());
      assertThat(sub.info("replication_view")).isEmpty();
      assertThat(Files.readString(group.viewFile(b))).as("a repeated view").isEqualTo(stored);

      group.stop(b);
      group.stop(c);

      assertUnconfirmed(a, "SET k w");
      redis.caughtUpWith(a);
      assertThat(redis.digest()).isEqualTo(a.digest());
    }
  }

  @Test
  void syncReplicasZeroOnTheMasterDissolvesTheGroup() throws Exception {
    a.line("CONFIG SET sync-replicas 0");

    until(() -> isUnmanaged(b) && isUnmanaged(c));
    assertConfirms(a);
    b = group.restart(b, replicaOf(a));
    b.caughtUpWith(a);
    assertThat(isUnmanaged(b)).isTrue();
    a = group.restart(a, "--appendonly yes");
    assertThat(a.line("CONFIG GET sync-replicas")).endsWith("\r\n0\r\n");
  }

  @Test
  void syncReplicasZeroOnAReplicaEndsItsMembership() throws Exception {
    Member before = member(b);
    group.stop(c);

    b.line("CONFIG SET sync-replicas 0");

    b.linked();
    assertUnconfirmed(a, "SET k w");
    b.line("CONFIG SET sync-replicas 1");
    until(() -> isCaughtUp(b, a));
    assertThat(member(b)).isNotEqualTo(before);
    assertUnconfirmed(a, "SET k x");
  }

  @Test
  void aReplicaThatLeavesDuringAFullSyncDoesNotRejoin() throws Exception {
    a.line("CONFIG SET repl-diskless-sync-delay 3600");
    ReplicationTestNode d = group.start().follow(a);
    until(() -> a.number("connected_slaves") == 3);
    long syncs = a.number("sync_full");

    d.line("CONFIG SET sync-replicas 0");
    until(() -> a.number("sync_full") > syncs && a.number("connected_slaves") == 3);
    a.line("CONFIG SET repl-diskless-sync-delay 0");

    d.caughtUpWith(a);
    assertConfirms(a);
    d.caughtUpWith(a);
    assertThat(d.line("CONFIG GET sync-replicas")).endsWith("\r\n0\r\n");
    assertThat(a.number("sync_full"))
        .as("the link with its member id is closed")
        .isEqualTo(syncs + 1);
  }

  @Test
  void replicaofNoOneByHandChangesOnlyTheRole() throws Exception {
    a.line("REPLICAOF NO ONE");
    assertThat(report(a).leading()).isTrue();
    group.promise(b);
    Report before = report(b);

    b.line("REPLICAOF NO ONE");
    b.line("REPLICAOF NO ONE");

    assertThat(report(b)).usingRecursiveComparison().ignoringFields("position").isEqualTo(before);
  }

  @Test
  void aDemotedMasterRefusesWritesEvenIfReplicasAreWritable() throws Exception {
    a.line("CONFIG SET replica-read-only no");

    group.elect(b, a, c);

    assertThat(a.line("SET k w")).startsWith("-READONLY");
  }

  @Test
  void repeatingARefusedReplicaofByHandLeavesTheGroup() throws Exception {
    ReplicationTestNode other = group.start(FreePorts.next(), "");
    other.line("SET foreign 1");
    b.follow(other);
    until(() -> b.info("master_lost_writes").equals("1"));
    group.reconfigure(b, "127.0.0.1 " + other.port());
    assertThat(isUnmanaged(b)).isFalse();

    b.follow(other).linked();

    assertThat(isUnmanaged(b)).isTrue();
    assertThat(b.digest()).isEqualTo(other.digest());
  }

  private static boolean isUnmanaged(ReplicationTestNode server) throws IOException {
    return server.info("replication_promised").isEmpty();
  }
}
