package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.ServerSet;
import io.sentinelha.quorum.stock.Succession;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GroupSummaryTest {

  @Test
  void aSummaryIsReadBack() {
    ServerSet two = new ServerSet(List.of("db1:1", "[::1]:2"), 1);
    ServerSet three = new ServerSet(List.of("db1:1", "[::1]:2", "db3:3"), 1);
    GroupSummary summary =
        new GroupSummary(
            new Endpoint("db1", 1),
            List.of(new Endpoint("::1", 2), new Endpoint("db3", 3)),
            List.of(new Removal(Removal.Kind.REPLICA, "db3:3", 7, Removal.State.RETURNED)),
            new StockMemory(
                true,
                Optional.of(new StockMemory.Leader(4, "s1")),
                List.of("r1", "r2"),
                List.of("r3"),
                ForkLog.NONE.with(new Fork("a", "b", 60)),
                Optional.of(new Succession(4, ReplicationPosition.at("b", 90), List.of("a"), true)),
                Optional.of(ReplicaSetRecord.propose(4, "s1", two, three)),
                new SkipMemory(
                    List.of("bf.add@1f"),
                    List.of(
                        new SkipMemory.Errors(new Endpoint("::1", 2), "r2", 3, 70, List.of()),
                        new SkipMemory.Errors(
                            new Endpoint("db3", 3), "r3", 0, 0, List.of("skip", "bf.add@1f")))),
                Optional.of(new Endpoint("db2", 7379))),
            Optional.of(new GroupSummary.Sender(4, 1, true, Optional.of(two))));

    assertThat(GroupSummary.parse(summary.toString())).contains(summary);
  }

  @Test
  void unknownAndDamagedFieldsAreSkipped() {
    assertThat(
            GroupSummary.parse(
                "master=db1:1 later=1 replica=a\nb:1 replica=db2:0 return=replica,db3:1,7,removed forks=?"
                    + " set=1;s1;0/db1:1;1/db1:1 succession=a:-1 config=1 k=0"))
        .contains(
            new GroupSummary(
                new Endpoint("db1", 1), List.of(), List.of(), StockMemory.NONE, Optional.empty()));
    assertThat(GroupSummary.parse("vouches=1")).isEmpty();
  }
}
