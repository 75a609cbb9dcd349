package io.sentinelha.core.lifecycle.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.lifecycle.NodeAddress;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A supervisor that has only a registration with pod 0, and the reports of three pods. */
final class RollCallTest {

  private static final Volume EMPTY = new Volume(Optional.empty(), "data=0");
  private static final String MASTER =
      "role=master,epoch=5,id=a,offset=100,noted=9000,written=8000";
  private static final String REPLICA = MASTER + ",role=replica,offset=120";
  private static final String STALE = REPLICA + ",offset=50,noted=2000,written=3000";

  private EngineFixture engine = new EngineFixture(EngineFixture.state(pod(0)));
  private VolumeReports reports = VolumeReports.NONE;

  private record Volume(Optional<MasterRecord> last, String fields) {}

  private static Endpoint pod(int ordinal) {
    return new Endpoint("cache-redis-" + ordinal + ".shop.svc", 6379);
  }

  private static Volume volume(long epoch, int master, String fields) {
    return new Volume(Optional.of(new MasterRecord(epoch, new NodeAddress(pod(master)))), fields);
  }

  private RollCall.Step ask(int ordinal, Volume volume) {
    String text =
        "host=%s,pods=3,server=guarded,state=waiting,data=1,%s"
            .formatted(pod(ordinal).host(), volume.fields);
    Confirmations group =
        new Confirmations(engine.master(), Confirmations.Evidence.NONE, engine.now());
    RollCall call =
        new RollCall(group, reports, VolumeReport.parse(text, 6379, volume.last).orElseThrow());
    reports = call.reports();
    if (call.step() instanceof RollCall.Restore restore) {
      engine.ask(id -> new Event.RestoreGroup(id, EngineFixture.NAME, restore.group()));
    }
    return call.step();
  }

  private RollCall.Step askAll(Volume first, Volume second, Volume third) {
    ask(0, first);
    ask(1, second);
    return ask(2, third);
  }

  private void assertMaster(int ordinal, long epoch) {
    assertThat(engine.master().address()).isEqualTo(pod(ordinal));
    assertThat(engine.master().configEpoch().value()).isEqualTo(epoch);
    assertThat(engine.master().replicas()).hasSize(2);
  }

  private static void assertWaits(RollCall.Step step, String reason) {
    assertThat(step).isInstanceOf(RollCall.Wait.class).asString().contains(reason);
  }

  private void setLink() {
    engine.ask(
        id -> new Event.Set(id, EngineFixture.NAME, List.of("standby-link", "10.0.0.9:6390")));
  }

  @Test
  void aNewGroupStartsWithItsFirstPodOnceAllHaveReported() {
    ask(1, EMPTY);
    assertWaits(ask(0, EMPTY), "waits for cache-redis-2,");
    ask(2, EMPTY);

    assertMaster(0, 0);
    assertThat(ask(0, EMPTY)).isEqualTo(RollCall.Proceed.AT_ONCE);
    assertWaits(ask(1, EMPTY), "starts first");
  }

  @Test
  void theLastMasterResumesInItsEpoch() {
    askAll(
        volume(3, 0, STALE + ",role=master,epoch=3,id=b"),
        volume(5, 2, REPLICA),
        volume(5, 2, MASTER));

    assertMaster(2, 5);
  }

  @Test
  void theFurthestReplicaReplacesAnEmptyMasterInTheNextEpoch() {
    askAll(EMPTY, volume(5, 0, STALE), volume(5, 0, REPLICA));

    assertMaster(2, 6);
  }

  @Test
  void aSupervisorThatKnowsTheGroupRanksTheReplicasOfAnEmptyMasterToo() {
    askAll(volume(5, 0, MASTER), volume(5, 0, STALE), volume(5, 0, REPLICA));
    ask(0, EMPTY);

    assertMaster(2, 6);
  }

  @Test
  void replicasOfAKnownGroupDoNotWaitForEverForTheirMaster() {
    askAll(volume(5, 0, MASTER), volume(5, 0, REPLICA), volume(5, 0, REPLICA));
    for (int i = 0; i < 3; i++) {
      assertWaits(ask(1, volume(5, 0, REPLICA)), "starts first");
      engine.advance(11_000);
    }

    assertThat(ask(1, volume(5, 0, REPLICA))).isEqualTo(RollCall.Proceed.AS_USUAL);
  }

  @Test
  void aPromotionThatOnlyThePositionShowsCounts() {
    askAll(volume(5, 0, MASTER), volume(5, 0, MASTER + ",id=b,previous=a"), EMPTY);

    assertMaster(1, 6);
  }

  @Test
  void aRunningMasterRestoresItsEpochAlone() {
    ask(2, volume(5, 2, MASTER + ",state=leading"));

    assertMaster(2, 5);
  }

  @Test
  void whileReplicasRunAnEmptyMasterIsLeftToAFailover() {
    Volume running = volume(5, 2, REPLICA + ",state=running");
    askAll(running, running, EMPTY);

    assertMaster(2, 5);
    assertThat(ask(2, EMPTY)).isEqualTo(RollCall.Proceed.AS_USUAL);
  }

  @Test
  void replicasOfAnEarlierChartAreRankedByTheirFiles() {
    askAll(EMPTY, volume(0, 0, "written=1000"), volume(0, 0, "written=9000"));

    assertMaster(2, 1);
  }

  @Test
  void recordsThatAnEarlierChartHasLoweredWaitForTheOperator() {
    assertWaits(
        askAll(volume(3, 0, "written=1000"), EMPTY, volume(0, 2, "written=9000")),
        "cache-redis-2: epoch 0, written last");
    ask(2, volume(0, 2, "written=9000,chosen=1"));

    assertMaster(2, 4);
  }

  @Test
  void losslessReplicasThatCrashedUnderWritesAreNotGuessedAt() {
    String crashed = REPLICA + ",server=lossless,written=12000";

    assertWaits(
        askAll(EMPTY, volume(5, 0, crashed), volume(5, 0, crashed + ",offset=130")),
        "take-over.sh");
  }

  /** The supervisor of a lossless group has learned from a hello that the third pod is master. */
  private void hearOfMaster() {
    Epoch epoch = new Epoch(6);
    PrimarySettings settings = PrimarySettings.defaults(2).withWriteSafety(WriteSafety.LOSSLESS);
    DurableState.Primary heard =
        new DurableState.Primary(
            EngineFixture.NAME,
            pod(2),
            epoch,
            Epoch.ZERO,
            settings,
            List.of(pod(0), pod(1)),
            List.of());
    engine =
        new EngineFixture(
            new DurableState(
                EngineFixture.ME, epoch, DurableState.Identity.DEFAULT, List.of(heard)));
  }

  @ParameterizedTest
  @CsvSource({"2, 6", "1, 7"})
  void anOperatorsChoiceEndsTheWaitForAMissingPod(int chosen, long epoch) {
    hearOfMaster();
    String fields = REPLICA + ",server=lossless,exact=1";
    assertWaits(ask(2, volume(5, 1, fields)), "cache-redis-0");

    assertThat(ask(chosen, volume(5, 1, fields + ",chosen=1")))
        .isNotInstanceOf(RollCall.Wait.class);
    assertMaster(chosen, epoch);
    assertThat(ask(chosen, volume(5, 1, fields + ",chosen=1"))).isEqualTo(RollCall.Proceed.AT_ONCE);
  }

  @ParameterizedTest
  @CsvSource({"2, true", "0, false"})
  void aMasterFromAPeersHelloIsVouchedForOnlyIfTheVolumesShowItToo(int latest, boolean vouches) {
    hearOfMaster();
    Volume current = volume(5, 1, REPLICA + ",server=lossless,exact=1");
    Volume stale = volume(5, 1, STALE + ",server=lossless,exact=1");
    Volume ofMaster = latest == 2 ? current : stale;

    assertWaits(ask(2, ofMaster), "cache-redis-0");
    askAll(
        latest == 0 ? current : stale,
        new Volume(Optional.empty(), EMPTY.fields + ",server=lossless"),
        ofMaster);

    assertThat(ask(2, ofMaster)).isEqualTo(RollCall.Proceed.AT_ONCE);
    assertThat(engine.master().stock().orElseThrow().memory().vouches()).isEqualTo(vouches);
    assertMaster(2, 6);
  }

  @Test
  void aLastMasterThatWasScaledAwayIsNamed() {
    assertWaits(askAll(EMPTY, EMPTY, volume(5, 4, REPLICA)), "cache-redis-4");
  }

  @Test
  void aStandbyStaysOneAndNeedsItsLink() {
    Volume head = volume(5, 2, MASTER + ",role=head,mode=seeding@4");
    assertWaits(askAll(EMPTY, EMPTY, head), "standby.enabled");
    setLink();
    ask(2, head);

    assertThat(engine.master().standby().record().chosen()).hasToString("standby@4");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          written=1                          | stopped@0
          epoch=5,role=master,mode=primary@4 | primary@4
          epoch=5,role=head,mode=primary@0   | standby@1
          epoch=5,role=master,mode=standby@4 | stopped@5
          """)
  void aGroupWithALinkTakesWritesOnlyIfItsVolumesShowAPrimary(String fields, String mode) {
    setLink();
    askAll(EMPTY, EMPTY, volume(5, 2, fields));

    assertThat(engine.master().standby().record().chosen()).hasToString(mode);
  }

  @Test
  void emptyBundledServersWaitWhileAnotherHasData() {
    Volume empty = new Volume(Optional.empty(), "server=bundled,data=0");
    askAll(empty, empty, new Volume(Optional.empty(), "server=bundled,state=running"));

    assertMaster(0, 0);
    assertWaits(ask(0, empty), "the pods that have the group's data");
  }

  @Test
  void aPodOfAnotherNamespaceChangesNothing() {
    assertThat(ask(0, volume(5, 0, "host=cache-redis-0.other.svc,state=leading")))
        .isEqualTo(RollCall.Proceed.AS_USUAL);
  }

  @Test
  void anIdleMasterOfAnEarlierChartResumesAlthoughItsReplicaSyncedLater() {
    askAll(EMPTY, volume(2, 1, "written=1000"), volume(2, 1, "written=9000"));

    assertMaster(1, 2);
  }

  @Test
  void anEmptyVolumeCannotBeChosenOverOneWithData() {
    Volume chosen = new Volume(Optional.empty(), "data=0,chosen=1");
    ask(1, volume(5, 0, REPLICA));

    assertWaits(ask(0, chosen), "would erase cache-redis-1");
    assertWaits(ask(1, volume(5, 0, REPLICA)), "waits for cache-redis-2");
    ask(1, volume(5, 0, REPLICA + ",chosen=1"));
    assertMaster(1, 6);
  }

  @Test
  void aNewGroupCanBeStartedWithoutAPod() {
    ask(1, EMPTY);
    ask(0, new Volume(Optional.empty(), "data=0,chosen=1"));

    assertMaster(0, 0);
  }

  @Test
  void aReplacedMasterIsNotRestoredWhileANewPodIsPending() {
    ask(2, volume(6, 2, MASTER + ",state=leading"));
    ask(0, volume(5, 0, MASTER + ",state=leading,pods=4"));

    assertMaster(2, 6);
  }

  private static Volume empty(String fields) {
    return new Volume(Optional.empty(), "data=0," + fields);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 0", "0, 0, aa", "5, 2, aa"})
  void aGroupThatBeganWithFewerPodsErasesNoOlderVolume(long epoch, int master, String id) {
    assertThat(ask(0, empty("pods=1,group=bb"))).isEqualTo(RollCall.Proceed.AT_ONCE);
    Volume running = volume(0, 0, MASTER + ",epoch=0,id=c,state=running,group=bb");
    Volume old = volume(epoch, master, REPLICA + ",group=" + id);

    assertWaits(
        askAll(running, old, old),
        "'kubectl -n shop delete pvc/data-cache-redis-2 pod/cache-redis-2'");
    ask(0, running);
    assertMaster(0, 0);
    assertWaits(ask(1, old), "another installation");
    assertThat(ask(1, empty("group=cc"))).isEqualTo(RollCall.Proceed.AS_USUAL);

    ask(0, empty("group=dd"));
    assertThat(ask(2, old)).as("without the newer volume").isEqualTo(RollCall.Proceed.AT_ONCE);
  }

  @Test
  void theOperatorChoosesBetweenStoppedInstallations() {
    Volume recent = volume(0, 0, MASTER + ",epoch=0,id=c,group=bb");
    String old = REPLICA + ",epoch=0,group=aa";

    assertWaits(askAll(recent, volume(0, 0, old), volume(0, 0, old)), "different installations");
    ask(1, volume(0, 0, old + ",chosen=1"));

    assertMaster(1, 1);
    assertThat(ask(1, volume(0, 0, old + ",chosen=1"))).isEqualTo(RollCall.Proceed.AT_ONCE);
    assertWaits(ask(0, recent), "another installation");
  }

  @Test
  void anEmptyMasterDoesNotRenameItsGroup() {
    Volume replica = volume(5, 0, REPLICA + ",group=aa");
    askAll(empty("group=bb"), replica, replica);

    assertMaster(1, 6);
    assertWaits(ask(2, replica), "starts first");
  }

  @Test
  void aRestartDoesNotWaitForAPodThatNeverJoined() {
    askAll(volume(5, 0, MASTER), volume(5, 0, REPLICA), volume(5, 0, REPLICA));

    assertThat(ask(0, volume(5, 0, MASTER + ",pods=4"))).isEqualTo(RollCall.Proceed.AS_USUAL);
  }

  @Test
  void theAdviceForAMissingPodNamesTheBestOfTheOthers() {
    ask(2, volume(5, 0, REPLICA));

    assertWaits(
        ask(1, volume(5, 0, STALE)),
        "'kubectl -n shop exec cache-redis-2 -- bash /config/take-over.sh'");
  }

  @Test
  void noTimerStartsLosslessReplicasWithoutTheirMaster() {
    askAll(volume(5, 0, MASTER), volume(5, 0, REPLICA), volume(5, 0, REPLICA));
    Volume replica = volume(5, 0, REPLICA + ",server=lossless");
    for (int i = 0; i < 6; i++) {
      ask(1, replica);
      engine.advance(11_000);
    }

    assertWaits(ask(1, replica), "take-over.sh");
  }

  @ParameterizedTest
  @CsvSource({
    "replica, exact=1, 99000, true",
    "replica, exact=0, 3000, false",
    "replica, stopped=1, 3000, false",
    "master, stopped=1, 99000, true",
    "master, exact=0, 3000, false"
  })
  void losslessVolumesAreRankedWhateverTheClocksSay(
      String role, String evidence, long time, boolean isRanked) {
    int master = role.equals("master") ? 2 : 0;
    RollCall.Step step =
        askAll(
            EMPTY,
            volume(5, master, STALE + ",server=lossless,written=" + time + "," + evidence),
            volume(5, master, REPLICA + ",server=lossless,exact=1,role=" + role));

    assertThat(step).isInstanceOf(isRanked ? RollCall.Restore.class : RollCall.Wait.class);
    assertThat(engine.master().address()).isEqualTo(pod(isRanked ? 2 : 0));
  }
}
