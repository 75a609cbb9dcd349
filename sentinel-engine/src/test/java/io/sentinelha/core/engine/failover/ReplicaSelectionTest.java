package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.NodeFacts.Keyspace;
import io.sentinelha.core.engine.NodeFacts.Link;
import io.sentinelha.core.engine.NodeFacts.Sync;
import io.sentinelha.core.engine.NodeFacts.Upstream;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.ZoneSettings;
import io.sentinelha.core.engine.account.FailoverRecorder;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.engine.machine.Protocols;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.NodeSnapshots;
import io.sentinelha.core.engine.model.OffsetLog;
import io.sentinelha.core.engine.model.ReplicaSummary;
import io.sentinelha.core.engine.model.SelectionContext;
import io.sentinelha.core.engine.model.SelectionContext.Occasion;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Replica selection, and the reason that it gives for each replica. */
final class ReplicaSelectionTest {

  private static final long NOW = 100_000;
  private static final History STREAM = new History("abcdef0123", "", 900, -1);

  private static final Endpoint OTHER_MASTER = new Endpoint("10.0.9.9", 6379);

  private final EngineContext ctx =
      new EngineContext(EngineFixture.state(1_000), 26379, new SplittableRandom(1));
  private final MasterRegistry directory = new MasterRegistry(ctx, new Protocols());
  private final MonitoredMaster master = master();
  private final List<DataNode> replicas = new ArrayList<>();
  private OffsetLog masterOffsets = sampled(NOW - 3_000, 700);

  private Occasion occasion = Occasion.OUTAGE;
  private boolean offsetFirst;
  private Set<String> members = Set.of();

  private MonitoredMaster master() {
    ctx.now = NOW;

    MonitoredMaster added =
        directory.add(EngineFixture.state(1_000).primaries().get(0), FailoverRecorder::new);
    added.node().health.wentDown(NOW - 2_000);
    return added;
  }

  private static OffsetLog sampled(long at, long offset) {
    return new OffsetLog(STREAM.id(), List.of(new OffsetLog.Sample(at, offset)));
  }

  private DataNode replica(Consumer<Replica> change) {
    Endpoint address = new Endpoint("10.0.0." + (2 + master.replicas().size()), 6379);
    master.addReplica(address);
    DataNode node = master.replica(address).orElseThrow();
    node.link.opened(ChannelKind.COMMAND, "10.0.0.9");
    Replica replica = new Replica(node, "run-" + replicas.size());
    change.accept(replica);
    replica.report();
    replicas.add(node);
    return node;
  }

  /** What a replica reports; each test changes the fields that it is about. */
  private final class Replica {
    final DataNode node;
    String runId;
    long downSince = EngineTime.NEVER;
    long infoAt = NOW - 20;
    Role reportedRole = Role.REPLICA;
    Optional<History> history = Optional.of(new History(STREAM.id(), "", 800, -1));
    Optional<Endpoint> follows = Optional.of(EngineFixture.MASTER);
    OptionalLong keys = OptionalLong.empty();
    long offset = 800;
    long linkDownMillis;
    int priority = 100;

    boolean keepsMore;
    boolean isLoading;
    boolean isSyncing;
    boolean isInCluster;
    boolean isIncomplete;

    Replica(DataNode node, String runId) {
      this.node = node;
      this.runId = runId;
    }

    void report() {
      master.topology.applyInfo(node, info(), infoAt);
      node.changedRole(reportedRole, false, NOW);
      if (downSince != EngineTime.NEVER) {
        node.health.wentDown(downSince);
      }
    }

    private NodeInfo info() {
      NodeInfo flags =
          NodeInfo.parse(
              "run_id:%s\nloading:%s\ncluster_enabled:%s"
                  .formatted(runId, isLoading ? 1 : 0, isInCluster ? 1 : 0));
      Optional<History> own =
          history.map(h ->
              h.id().equals(STREAM.id()) && h.offset() == 800 && offset > 1
                  ? new History(h.id(), "", offset, -1)
                  : h);
      return flags.with(
          flags.server(),
          flags.replication().with(Optional.of(reportedRole), own),
          new Upstream(
              new Link(follows, Optional.of(false), linkDownMillis / 1_000, false, keepsMore),
              Optional.empty(),
              OptionalInt.of(priority),
              OptionalLong.of(offset),
              Optional.empty(),
              false,
              isIncomplete,
              new Sync(isSyncing, 0, 0)),
          new Keyspace(keys, Map.of(), Map.of(), 0, 0, KeyStats.UNKNOWN),
          flags.lossless());
    }
  }

  private List<Verdict> verdicts() {
    List<NodeSnapshot> snapshots = replicas.stream().map(r -> NodeSnapshots.of(master, r)).toList();
    NodeData data = new NodeData(Optional.of(STREAM), OptionalLong.of(9), KeyStats.UNKNOWN, false);
    SelectionContext selection =
        new SelectionContext(
            NOW,
            occasion,
            NodeSnapshots.of(master, master.node()),
            0,
            snapshots,
            master.settings(),
            1_000,
            10_000,
            data,
            Optional.empty(),
            masterOffsets,
            offsetFirst,
            false,
            members,
            ReplicaSummary.of(snapshots, data, false));
    return ReplicaSelection.verdicts(selection.replicas(), selection);
  }

  private String reason(Consumer<Replica> change) {
    replicas.clear();
    replica(change);
    Verdict only = verdicts().get(0);
    assertThat(only.judgement()).isEqualTo(Judgement.EXCLUDED);
    return only.reason();
  }

  @Test
  void everyExclusionHasAReasonWithFigures() {
    List<String> told = new ArrayList<>();
    assertThat(reason(r -> r.downSince = NOW - 1_500))
        .isEqualTo(text(told, "subjectively down") + ", for 1500 ms");
    assertThat(reason(r -> r.node.link.closed(ChannelKind.COMMAND, Event.Cause.OTHER)))
        .isEqualTo(text(told, "no connection to it") + ", last valid reply 0 ms ago");
    assertThat(reason(r -> r.node.link.pingAnswered(NOW - 5_001, Event.PingReply.PONG)))
        .isEqualTo(text(told, "no recent valid reply") + ": 5001 ms, 5000 allowed");
    assertThat(reason(r -> r.priority = 0))
        .isEqualTo(text(told, "priority 0: never to be promoted"));
    assertThat(reason(r -> r.isLoading = true)).isEqualTo(text(told, "loading its data from disk"));
    assertThat(reason(r -> r.isInCluster = true))
        .isEqualTo(text(told, "in cluster mode, which does not allow REPLICAOF"));
    assertThat(reason(r -> r.infoAt = NOW - 5_001))
        .isEqualTo(text(told, "its last INFO is too old") + ": 5001 ms ago, 5000 ms allowed");
    assertThat(reason(r -> r.infoAt = EngineTime.NEVER)).contains("never, 5000 ms allowed");
    assertThat(reason(r -> r.linkDownMillis = 13_000))
        .isEqualTo(
            text(told, "disconnected from its master for too long") + ": 13 s, 12 s allowed");
    assertThat(
            reason(r -> {
              r.node.health.wentDown(NOW - 10);
              r.node.health.cameUp(NOW);
            }))
        .isEqualTo(text(told, "no INFO since it was down"));
    directory.add(
        new DurableState.Primary(
            "other", OTHER_MASTER, Epoch.ZERO, Epoch.ZERO, master.settings(), List.of(), List.of()),
        FailoverRecorder::new);
    assertThat(reason(r -> r.follows = Optional.of(OTHER_MASTER)))
        .isEqualTo(text(told, "its address now belongs to another server"));
    occasion = Occasion.PLANNED;
    assertThat(reason(r -> r.isSyncing = true))
        .isEqualTo(text(told, "may lack the master's data") + ": its full sync is unfinished");
    occasion = Occasion.OUTAGE;
    members = Set.of("another");
    assertThat(reason(r -> {})).isEqualTo(text(told, "not yet in the replica set"));
    master.node().link.opened(ChannelKind.COMMAND, "10.0.0.9");
    assertThat(
            reason(r ->
                master.topology.applyInfo(master.node(), NodeInfo.parse("run_id:" + r.runId), NOW)))
        .isEqualTo(text(told, "its address leads to the master itself"));
    members = Set.of();
    Endpoint inZone = new Endpoint("10.0.0." + (3 + master.replicas().size()), 6379);
    master.configure(
        master
            .settings()
            .withZones(
                ZoneSettings.DEFAULT
                    .with("zone-policy", "require")
                    .with("node-zones", EngineFixture.MASTER + "=a," + inZone + "=a")));
    assertThat(reason(r -> r.runId = "outside"))
        .isEqualTo(
            text(told, "zone-policy is require")
                + ": it is in no known zone, the master in zone a");
    replica(r -> r.offset = 100);
    assertThat(verdicts().get(1).reason())
        .isEqualTo(
            text(told, "a replica in another zone has better data, but zone-policy is require"));
    assertThat(told)
        .containsExactlyInAnyOrderElementsOf(
            ReplicaSelection.EXCLUSIONS.stream().map(ReplicaSelection.Exclusion::text).toList());
  }

  @Test
  void olderDataMayTakeOverFromAMasterWhoseProcessIsGone() {

    DataNode older = replica(r -> r.linkDownMillis = -1_000);
    DataNode newer =
        replica(r -> {
          r.linkDownMillis = -1_000;
          r.offset = 850;
        });
    assertThat(verdicts())
        .extracting(Verdict::replica)
        .containsExactly(newer.address, older.address);
  }

  @Test
  void anOperatorWhoEndsAnOutageOverridesTheLimitOnLinkDowntimeButNotPriorityZero() {
    DataNode stale = replica(r -> r.linkDownMillis = 13_000);
    replica(r -> r.priority = 0);
    occasion = Occasion.FORCED;

    assertThat(verdicts().get(0).replica()).isEqualTo(stale.address);
    assertThat(verdicts())
        .extracting(Verdict::judgement)
        .containsExactly(Judgement.CHOSEN, Judgement.EXCLUDED);
  }

  @Test
  void aRestartedReplicaWithMoreDataPrecedesOneThatLags() {
    replica(r -> r.offset = 100);
    DataNode restarted = replica(r -> r.linkDownMillis = -1_000);

    assertThat(verdicts().get(0).replica()).isEqualTo(restarted.address);
  }

  @Test
  void aPromotedReplicaPrecedesThoseWhoseDataItHas() {
    replica(r -> r.priority = 1);
    DataNode promoted =
        replica(r -> {
          r.reportedRole = Role.PRIMARY;
          r.history = Optional.of(new History("feedbeef99", STREAM.id(), 950, 801));
        });

    assertThat(verdicts().get(0).replica()).isEqualTo(promoted.address);
  }

  @Test
  void aReplicaWithoutAReplicationIdIsTheLastResort() {

    Consumer<Replica> forgetful =
        r -> {
          r.linkDownMillis = -1_000;
          r.history = Optional.of(new History("feedbeef99", "", 0, -1));
          r.offset = 1;
          r.keys = OptionalLong.of(7);
        };
    DataNode chosen = replica(forgetful);
    assertThat(verdicts().get(0).judgement()).isEqualTo(Judgement.CHOSEN);
    DataNode knowing = replica(r -> r.linkDownMillis = -1_000);
    assertThat(verdicts())
        .extracting(Verdict::replica)
        .containsExactly(knowing.address, chosen.address);
  }

  @Test
  void aReplicaThatLeftOutACommandIsPassedOverForACompleteOne() {
    DataNode incomplete =
        replica(r -> {
          r.isIncomplete = true;
          r.priority = 1;
        });
    assertThat(verdicts().get(0).replica()).isEqualTo(incomplete.address);
    replica(r -> {});
    assertThat(passedOver())
        .startsWith("incomplete: it cannot run a command or function library of the master");
  }

  @Test
  void dataThatTheMasterLostDoesNotHideThatAReplicaIsIncomplete() {
    Consumer<Replica> survivor = r -> r.keepsMore = true;
    replica(survivor.andThen(r -> r.isIncomplete = true).andThen(r -> r.priority = 1));
    DataNode complete = replica(survivor);

    assertThat(verdicts().get(0).replica()).isEqualTo(complete.address);
  }

  @Test
  void aReplicaWithDataThatTheMasterLostComesFirst() {
    replica(r -> r.priority = 1);
    DataNode keeper =
        replica(r -> {
          r.keepsMore = true;
          r.history = Optional.of(new History("feedbeef99", "", 5, -1));
        });
    assertThat(verdicts().get(0).replica()).isEqualTo(keeper.address);
    assertThat(verdicts().get(0).reason()).contains("that the master came back without");
  }

  private static String text(List<String> told, String reason) {
    told.add(reason);
    return reason;
  }

  @Test
  void aPassedOverReplicaHasAReason() {
    DataNode best = replica(r -> r.priority = 10);
    replica(r -> {});
    Verdict chosen = verdicts().get(0);
    assertThat(chosen.replica()).isEqualTo(best.address);
    assertThat(chosen.judgement()).isEqualTo(Judgement.CHOSEN);
    assertThat(chosen.reason())
        .isEqualTo("has the master's data, priority 10, offset 800, INFO 20 ms old");
    assertThat(passedOver()).isEqualTo("priority 100, the best one has 10 (lower first)");
  }

  @Test
  void offsetOutranksPriorityInASwitchoverOnlyIfConfigured() {
    occasion = Occasion.PLANNED;
    DataNode preferred =
        replica(r -> {
          r.priority = 1;
          r.offset = 700;
        });
    DataNode further = replica(r -> {});
    assertThat(verdicts().get(0).replica()).isEqualTo(preferred.address);
    offsetFirst = true;
    assertThat(verdicts().get(0).replica()).isEqualTo(further.address);
    assertThat(verdicts().get(1).reason()).contains("offset");
  }

  @Test
  void moreDataOutranksPriorityInAnOutage() {
    replica(r -> {
      r.priority = 1;
      r.offset = 799;
    });
    DataNode further = replica(r -> {});

    assertThat(verdicts().get(0).replica()).isEqualTo(further.address);
    assertThat(passedOver()).isEqualTo("offset 799, the best one has 800: 1 bytes more");
  }

  @Test
  void aSwitchoverPrefersOnlyAReplicaThatIsCurrent() {
    occasion = Occasion.PLANNED;
    DataNode preferred =
        replica(r -> {
          r.priority = 1;
          r.offset = 700;
        });
    DataNode further = replica(r -> {});
    long earliest = NOW - 20 - 5_000 - 10_000; // The INFO's age, the limit, one INFO period.
    masterOffsets = sampled(earliest, 700);
    assertThat(verdicts().get(0).replica()).isEqualTo(preferred.address);
    for (OffsetLog log : List.of(sampled(earliest - 1, 700), sampled(NOW, 701), OffsetLog.EMPTY)) {
      masterOffsets = log;
      assertThat(verdicts().get(0).replica()).isEqualTo(further.address);
      assertThat(passedOver()).isEqualTo("offset 700, the best one has 800: 100 bytes more");
    }
  }

  @Test
  void aFlushedReplicaIsTheLastResortUnlikeOneWhoseKeysTheMasterDeleted() {
    Consumer<Replica> empty = r -> r.keys = OptionalLong.of(0);
    replica(empty.andThen(r -> r.offset = 1).andThen(r -> r.priority = 1));
    assertThat(verdicts().get(0).judgement()).isEqualTo(Judgement.CHOSEN);

    DataNode drained = replica(empty.andThen(r -> r.offset = 900));
    assertThat(verdicts().get(0).replica()).isEqualTo(drained.address);
    assertThat(passedOver()).startsWith("empty");
  }

  @Test
  void aFullSyncIsUnfinishedUntilTheDataChanges() {
    Replica replica = new Replica(replica(r -> r.isSyncing = true), "run-0");
    replica.report();
    assertThat(verdicts().get(0).reason()).startsWith("its full sync is unfinished");
    replica.history = Optional.of(STREAM);
    replica.report();
    assertThat(verdicts().get(0).reason()).startsWith("has the master's data");
  }

  @Test
  void aFullSyncDoesNotHideAMoreSeriousDoubt() {
    Consumer<Replica> neverSynced = r -> r.linkDownMillis = -1_000;
    replica(neverSynced.andThen(r -> r.isSyncing = true));
    DataNode preferred = replica(neverSynced.andThen(r -> r.priority = 10));

    assertThat(verdicts().get(0).replica()).isEqualTo(preferred.address);
  }

  @Test
  void lineageOutweighsPriority() {
    replica(r -> {});
    replica(r -> {
      r.priority = 1;
      r.history = Optional.of(new History("feedbeef99", "", 5, -1));
    });
    assertThat(passedOver())
        .isEqualTo("has not replicated from this master; the best one: has the master's data");
  }

  @Test
  void fewerBytesAreCounted() {
    replica(r -> r.offset = 750);
    replica(r -> {});
    assertThat(passedOver()).isEqualTo("offset 750, the best one has 800: 50 bytes more");
  }

  @Test
  void theRunIdBreaksTies() {
    replica(r -> r.runId = "bbbb");
    replica(r -> r.runId = "aaaa");
    assertThat(passedOver())
        .startsWith("equally good (priority 100, offset 800)")
        .endsWith("run id aaaa comes before bbbb");
  }

  private String passedOver() {
    Verdict second = verdicts().get(1);
    assertThat(second.judgement()).isEqualTo(Judgement.PASSED_OVER);
    return second.reason();
  }

  @Test
  void theVerdictsMatchTheSelection() {
    replica(r -> r.priority = 0);
    replica(r -> r.offset = 700);
    replica(r -> {});
    assertThat(verdicts())
        .extracting(Verdict::judgement)
        .containsExactly(Judgement.CHOSEN, Judgement.PASSED_OVER, Judgement.EXCLUDED);
    assertThat(verdicts().get(0).replica()).isEqualTo(replicas.get(2).address);
  }

  @Test
  void moreOfAnEarlierHistoryCountsAlthoughTheMasterHasANewOne() {
    replica(r -> {
      r.history = Optional.of(new History("earlier", "", 25, -1));
      r.offset = 25;
      r.isSyncing = true;
    });
    DataNode ahead =
        replica(r -> {
          r.history = Optional.of(new History("earlier", "", 64, -1));
          r.offset = 64;
        });

    assertThat(verdicts().get(0).replica()).isEqualTo(ahead.address);
  }
}
