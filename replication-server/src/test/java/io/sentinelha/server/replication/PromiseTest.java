package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ManagedGroup.DURABLE;
import static io.sentinelha.server.replication.ManagedGroup.OK;
import static io.sentinelha.server.replication.ManagedGroup.assertConfirms;
import static io.sentinelha.server.replication.ManagedGroup.assertUnconfirmed;
import static io.sentinelha.server.replication.ManagedGroup.isCaughtUp;
import static io.sentinelha.server.replication.ManagedGroup.replicaOf;
import static io.sentinelha.server.replication.ManagedGroup.report;
import static io.sentinelha.server.replication.ManagedGroup.until;
import static io.sentinelha.server.replication.ManagedGroup.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewChange;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Promises, and the one way to become master. */
final class PromiseTest extends ManagedGroupFixture {

  @Test
  void aPromiseSurvivesARestartAndRefusesLowerEpochs() throws Exception {
    assertThat(b.line("REPLICATION PROMISE 20.5")).isEqualTo(OK);

    b = group.restart(b, replicaOf(a));

    assertThat(b.info("replication_promised")).isEqualTo("20.5");
    assertThat(b.line("REPLICATION PROMISE 20.5")).isEqualTo(OK);
    for (String term : List.of("19.9", "20.4", "20.6")) {
      assertThat(b.line("REPLICATION PROMISE " + term)).startsWith("-STALEEPOCH");
    }
    assertThat(b.line("REPLICATION PROMISE 21")).startsWith("-ERR invalid term");
    assertThat(group.reconfigure(b, "NO ONE")).contains("-STALEEPOCH");
    assertThat(b.info("role")).isEqualTo("slave");
  }

  @Test
  void aMasterThatPromisedConfirmsNothing() throws Exception {
    group.promise(a);

    assertThat(report(a).leading()).isFalse();
    assertUnconfirmed(a, "DEL missing");
    assertUnconfirmed(a, "SET k w");
  }

  @Test
  void aWriteThatChangesNothingIsConfirmedLikeAnyOther() throws Exception {
    assertThat(a.line("DEL session")).isEqualTo(":0\r\n");
    until(() -> isCaughtUp(b, a) && isCaughtUp(c, a));
    group.elect(b, c);
    assertThat(b.line("SET session live")).isEqualTo(OK);

    assertThat(report(a).leading()).isTrue();
    assertUnconfirmed(a, "DEL session");
    assertUnconfirmed(a, "SETNX k w");
  }

  @Test
  void syncReadsSurvivesARestartUntilItIsTurnedOff() throws Exception {
    a.line("CONFIG SET sync-reads yes");

    a = group.restart(a, DURABLE);
    assertUnconfirmed(a, "GET k");

    a.line("CONFIG SET sync-reads no");
    a = group.restart(a, DURABLE);
    assertThat(a.line("GET k")).isEqualTo("$1\r\nv\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {DURABLE, "--appendonly yes"})
  @Slow
  void aRestartedMasterConfirmsNothingUntilItLeadsANewTerm(String directives) throws Exception {
    View old = view(a);
    a = group.restart(a, directives);

    assertUnconfirmed(a, "SET other 1");
    assertThat(a.line("REPLICATION LEAD " + old + " " + a.info("run_id")))
        .startsWith("-STALEEPOCH");

    group.elect(a, b, c);
    assertConfirms(a);
    assertThat(a.number("sync_full")).isZero();
  }

  @Test
  void leadIsRefusedOnAReplicaAfterARestartAndAfterALaterPromise() throws Exception {
    String lead = "REPLICATION LEAD " + group.promise(a, b, c).nextView() + " ";
    String before = a.info("run_id");
    a = group.restart(a, DURABLE);
    group.reconfigure(c, "NO ONE");
    group.promise(c);

    assertThat(a.line(lead + before)).startsWith("-STALEEPOCH");
    assertThat(b.line(lead + b.info("run_id"))).startsWith("-ERR this server is a replica");
    assertThat(c.line(lead + c.info("run_id"))).startsWith("-STALEEPOCH");
  }

  @Test
  void aReelectedMasterKeepsHeldRepliesAndResyncsPartially() throws Exception {
    ViewChange change = group.promise(a, b, c);
    try (RawClient writer = new RawClient(a.port())) {
      writer.send("SET", "held", "1");
      until(() -> a.line("EXISTS held").equals(":1\r\n"));

      group.lead(change, a, b, c);

      assertThat(writer.receive()).isEqualTo(OK);
    }
    assertThat(a.number("sync_full")).isEqualTo(2);
    assertThat(b.digest()).isEqualTo(a.digest());
  }

  @Test
  void aReplacedMasterConfirmsNothingAndFailsItsHeldReplies() throws Exception {
    group.elect(b, c);
    assertConfirms(b);
    try (RawClient writer = new RawClient(a.port())) {
      writer.send("SET", "k", "stale");
      until(() -> a.line("GET k").contains("stale"));

      group.attach(b, a);

      assertThat(writer.receive()).startsWith("-UNCONFIRMED");
    }
    assertThat(a.line("GET k")).isEqualTo("$1\r\nv\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stale", "empty", "unmanaged", "other group"})
  @Slow
  void aReplicaRefusesTheWrongMasterAndKeepsItsData(String kind) throws Exception {
    group.elect(b, c);
    assertConfirms(b);
    ReplicationTestNode wrong = kind.equals("stale") ? a : group.start(FreePorts.next(), "");
    if (kind.equals("unmanaged") || kind.equals("other group")) {
      wrong.line("SET foreign 1");
    }
    if (kind.equals("other group")) {
      group.elect(wrong);
    }
    String digest = c.digest();
    long syncs = syncsServedBy(wrong);
    long connections = wrong.number("total_connections_received");

    group.reconfigure(c, "127.0.0.1 " + wrong.port());

    until(() -> wrong.number("total_connections_received") > connections);
    until(() -> c.line("ROLE").contains("\r\nconnect\r\n"));
    assertThat(syncsServedBy(wrong)).isEqualTo(syncs);
    assertThat(c.digest()).isEqualTo(digest);
    assertThat(view(c)).isEqualTo(view(b));
  }

  private static long syncsServedBy(ReplicationTestNode master) throws IOException {
    return master.number("sync_full") + master.number("sync_partial_ok");
  }

  @Test
  void readsWithSyncReadsNeedTheCurrentTerm() throws Exception {
    a.line("CONFIG SET sync-reads yes");
    b.line("CONFIG SET sync-reads yes");
    assertThat(a.line("GET k")).isEqualTo("$1\r\nv\r\n");
    // The read advanced the stream, and either replica may have confirmed it.
    until(() -> isCaughtUp(b, a) && isCaughtUp(c, a));

    group.elect(b, c);
    assertThat(b.line("SET k w")).isEqualTo(OK);

    assertUnconfirmed(a, "GET k");
    assertThat(b.line("GET k")).isEqualTo("$1\r\nw\r\n");
  }

  @Test
  void failoverSwapsTheRolesButOnlyAViewChangeResumesWrites() throws Exception {
    assertThat(a.line("FAILOVER TO 127.0.0.1 " + b.port())).isEqualTo(OK);

    until(() -> a.info("master_failover_state").equals("no-failover"));
    assertThat(a.info("role")).isEqualTo("slave");
    assertUnconfirmed(b, "SET other 1");
    group.elect(b, a, c);
    assertConfirms(b);
    assertThat(b.number("sync_full")).isZero();
  }

  @Test
  void failoverToAServerOutsideTheGroupIsAborted() throws Exception {
    ReplicationTestNode extra = group.start(FreePorts.next(), "").follow(a).linked();

    assertThat(a.line("FAILOVER TO 127.0.0.1 " + extra.port())).isEqualTo(OK);

    until(() -> a.info("master_failover_state").equals("no-failover"));
    assertThat(a.info("role")).isEqualTo("master");
    assertThat(extra.info("role")).isEqualTo("slave");
    group.elect(a, b, c);
    assertConfirms(a);
  }
}
