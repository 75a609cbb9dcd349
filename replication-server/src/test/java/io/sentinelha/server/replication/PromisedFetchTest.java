package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ManagedGroup.DURABLE;
import static io.sentinelha.server.replication.ManagedGroup.OK;
import static io.sentinelha.server.replication.ManagedGroup.assertConfirms;
import static io.sentinelha.server.replication.ManagedGroup.position;
import static io.sentinelha.server.replication.ManagedGroup.report;
import static io.sentinelha.server.replication.ManagedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.ViewChange;
import io.sentinelha.testkit.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** REPLICATION FETCH after a promise: {@code c} lacks writes that {@code a} and {@code b} have. */
final class PromisedFetchTest extends ManagedGroupFixture {

  private void leaveBehind(int bytes) throws Exception {
    a.line("CONFIG SET repl-backlog-size 16kb");
    b.line("CONFIG SET repl-backlog-size 16kb");
    group.promise(c);
    for (int i = 0; i < 10; i++) {
      assertThat(a.line("SET late " + "x".repeat(bytes))).isEqualTo(OK);
    }
  }

  @ParameterizedTest
  @CsvSource({"10, 0, slave", "10, 0, master", "30000, 1, slave", "30000, 1, master"})
  @Slow
  void thePreferredServerCopiesWhatItLacksAndLeads(int bytes, int fullSyncs, String role)
      throws Exception {
    leaveBehind(bytes);
    ReplicationTestNode source = role.equals("master") ? a : b;
    long before = source.number("sync_full");
    ViewChange change = group.promise(source, c);
    assertThat(change.isUpToDate(report(c))).isFalse();
    Position wanted = position(source);

    assertThat(group.fetch(c, source, wanted)).isEqualTo(OK);

    until(() -> position(c).covers(wanted));
    assertThat(source.number("sync_full") - before).isEqualTo(fullSyncs);
    group.lead(change, c, source);
    assertConfirms(c);
    assertThat(c.line("STRLEN late")).isEqualTo(":" + bytes + "\r\n");
    assertThat(c.number("sync_full")).isZero();
  }

  @Test
  void aSourceThatLostItsDataIsRefused() throws Exception {
    leaveBehind(10);
    group.promise(a, b, c);
    Position wanted = position(b);
    String digest = c.digest();
    group.stop(b);
    ManagedGroup.delete(group.directory(b.port()).resolve("appendonlydir"));
    b = group.start(b.port(), DURABLE);

    until(() -> group.fetch(c, b, wanted).contains("not have the data that the leader named"));

    assertThat(c.digest()).isEqualTo(digest);
  }

  @Test
  void aLaterPromiseRefusesTheRepetitionOfAFetchAndTheNextMasterEndsIt() throws Exception {
    leaveBehind(10);
    group.promise(b, c);
    Position unreachable = new Position(position(b).history(), Long.MAX_VALUE);
    group.fetch(c, b, unreachable);
    until(() -> b.number("connected_slaves") == 1);

    ViewChange change = group.promise(a, b, c);

    assertThat(
            c.line(
                "REPLICATION FETCH %d 127.0.0.1 %d 1 %s"
                    .formatted(group.epoch() - 1, b.port(), unreachable.history())))
        .startsWith("-ERR");
    group.lead(change, a, c);
    assertConfirms(a);
    until(() -> b.number("connected_slaves") == 0);
  }

  @Test
  void aFullCopyContinuesInTheNextTermEvenIfTheSourceHasGrown() throws Exception {
    leaveBehind(30_000);
    a.line("CONFIG SET rdb-key-save-delay 1000000");
    long before = a.number("sync_full");
    group.promise(a, c);
    group.fetch(c, a, position(a));
    until(() -> a.info("rdb_bgsave_in_progress").equals("1"));
    a.line("PUBLISH channel advances-the-offset");

    ViewChange change = group.promise(a, c);
    Position wanted = position(a);
    assertThat(group.fetch(c, a, wanted)).isEqualTo(OK);

    until(() -> position(c).covers(wanted));
    assertThat(a.number("sync_full") - before).isOne();
    group.lead(change, c, a);
    assertConfirms(c);
  }
}
