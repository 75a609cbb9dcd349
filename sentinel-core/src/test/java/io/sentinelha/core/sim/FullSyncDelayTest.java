package io.sentinelha.core.sim;

import static io.sentinelha.core.engine.SyncDelaySettings.DELAY;
import static io.sentinelha.core.engine.SyncDelaySettings.DISKLESS;
import static io.sentinelha.core.engine.SyncDelaySettings.MAX_REPLICAS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The master's file has a delay of full syncs, so that its restart erases no replica. */
final class FullSyncDelayTest extends StockScenario {

  private static final Map<String, String> REDIS_6 = Map.of(DISKLESS, "no", DELAY, "5");
  private static final Map<String, String> QUICK =
      Map.of(DISKLESS, "yes", DELAY, "0", MAX_REPLICAS, "2");
  private static final Map<String, String> SAFE =
      Map.of(DISKLESS, "yes", DELAY, "5", MAX_REPLICAS, "0");

  private SimulatedDataServer start(
      PrimarySettings settings, Map<String, String> file, Consumer<SimulatedDataServer> prepare) {
    SimulatedDataServer master = start(2, settings);
    world.servers().forEach(server -> server.config.startFromFile(file));
    world.servers().forEach(prepare);
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(11_000);
    return master;
  }

  @Test
  void aQuickRestartErasesNoReplicaWhileTheSupervisorsAreHeldUp() {
    SimulatedDataServer master = start(SETTINGS.withDownAfterMillis(5_000), REDIS_6, _ -> {});
    int write = world.newWrite();
    master.write(write);
    world.run(100);

    world.supervisors().forEach(SimulatedHost::pause);
    master.kill();
    master.restart(StartupData.EMPTY);
    world.run(1_500);
    world.supervisors().forEach(SimulatedHost::resume);
    world.run(40_000);

    assertThat(world.servers().stream().skip(1))
        .anyMatch(world::allAgreeOn)
        .allMatch(server -> server.data().contains(write));
    assertThat(master.isLinked()).as("the former master replicates").isTrue();
  }

  @Test
  void anElectionThatOutlastsTheDelayErasesNoReplica() {
    SimulatedDataServer master = start(SETTINGS.withQuorum(1), SAFE, _ -> {});
    int write = world.newWrite();
    master.write(write);
    world.run(100);

    world.supervisor(2).kill();
    world.supervisor(3).kill();
    master.kill();
    master.restart(StartupData.EMPTY);
    world.run(10_000);
    assertThat(world.data(2).data().contains(write)).isTrue();

    world.run(DELAY_MILLIS);
    assertThat(world.data(2).isLinked()).as("without a failover, the wait ends").isTrue();
  }

  @Test
  void disklessSyncsOutlastAnOperatorsRewrite() {
    SimulatedDataServer master = start(SETTINGS, REDIS_6, _ -> {});

    master.config.rewrite();

    assertThat(master.config.saved()).containsEntry(DISKLESS, "yes");
  }

  @Test
  void theRunningMasterKeepsItsShortDelayAndItsFileIsLeftAloneAfterwards() {
    SimulatedDataServer master = start(SETTINGS, QUICK, _ -> {});
    int rewrites = master.config.rewrites;
    world.run(60_000);

    assertThat(master.config.saved()).isEqualTo(SAFE);
    assertThat(master.config.running()).isEqualTo(QUICK);
    assertThat(master.config.rewrites).isEqualTo(rewrites);
    assertThat(world.data(2).config.requests).isZero();
  }

  @Test
  void aPromotedReplicaGetsTheDelayAtOnce() {
    start(SETTINGS, QUICK, _ -> {}).kill();

    awaitAnotherMaster(FAILOVER_MILLIS);
    world.run(100);

    assertThat(world.servers().stream().filter(world::allAgreeOn))
        .singleElement()
        .satisfies(promoted -> assertThat(promoted.config.saved()).isEqualTo(SAFE));
  }

  @Test
  void aCorrectionOfTheGuardDoesNotUndoTheDelay() {
    SimulatedDataServer master =
        start(SETTINGS.withWriteSafety(WriteSafety.GUARDED), QUICK, _ -> {});

    master.setGuard(Guard.OFF);
    world.run(3_000);

    assertThat(master.config.savedGuard().isOn()).isTrue();
    assertThat(master.config.saved()).isEqualTo(SAFE);
  }

  @Test
  void aSettingThatAnOperatorChangesForAMomentIsNotSaved() {
    SimulatedDataServer master = start(SETTINGS, REDIS_6, s -> s.isAppendOnly = true);

    master.isAppendOnly = false;
    world.run(30_000);

    assertThat(master.config.rewrites).isZero();
  }

  @Test
  void aLimitedUserSendsNoCommandThatItMayBeDenied() {
    PrimarySettings limited = SETTINGS.withAuth(Credentials.NONE.withUser("watcher"));

    assertThat(start(limited, REDIS_6, _ -> {}).config.requests).isZero();
  }

  @Test
  void aFileIsNotRewrittenIfThatCouldDefineAUserTwice() {
    assertThat(start(SETTINGS, REDIS_6, s -> s.config.hasUserLines = true).config.rewrites)
        .isZero();
  }

  @Test
  void aMasterWithAReadOnlyFileKeepsItsSettings() {
    SimulatedDataServer master = start(SETTINGS, REDIS_6, s -> s.config.isReadOnly = true);

    assertThat(master.config.running()).isEqualTo(REDIS_6);
  }

  @Test
  void aMasterThatDeniesConfigIsAskedOnceByEachSupervisor() {
    SimulatedDataServer master = start(SETTINGS, REDIS_6, s -> s.config.isDenied = true);
    world.run(60_000);

    assertThat(master.config.requests).isEqualTo(3);
  }

  @Test
  void safeSettingsAnAppendOnlyFileAndTheLevelNoneCauseNoRewrite() {
    assertThat(start(SETTINGS, SAFE, _ -> {}).config.rewrites).isZero();
    assertThat(start(SETTINGS, QUICK, s -> s.isAppendOnly = true).config.rewrites).isZero();
    assertThat(start(SETTINGS.withWriteSafety(WriteSafety.NONE), QUICK, _ -> {}).config.rewrites)
        .isZero();
  }
}
