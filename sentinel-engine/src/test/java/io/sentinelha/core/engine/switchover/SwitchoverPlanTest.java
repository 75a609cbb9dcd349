package io.sentinelha.core.engine.switchover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.switchover.Objection.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SwitchoverPlanTest {

  private static final Endpoint MASTER = new Endpoint("master", 6379);
  private static final Endpoint A = new Endpoint("a", 6379);
  private static final Endpoint B = new Endpoint("b", 6379);
  private static final TargetRequest BEST = TargetRequest.of(Optional.empty());

  private static Candidate healthy(Endpoint address, int priority, long offset) {
    return new Candidate(address, "east", priority, offset, true, true, true, false);
  }

  private static Candidate behind(Endpoint address, int priority) {
    return new Candidate(address, "east", priority, 0, true, true, false, false);
  }

  private static Objection blocking(Kind kind, Endpoint master, Endpoint node) {
    return new Objection(kind, Optional.of(master), Optional.of(node), true, "fault", "repair");
  }

  private static SwitchoverFacts group(Candidate a, Candidate b, Objection... objections) {
    return new SwitchoverFacts(MASTER, Optional.empty(), List.of(a, b), List.of(objections));
  }

  private static SwitchoverFacts equalReplicas(Objection... objections) {
    return group(healthy(A, 100, 9), healthy(B, 100, 8), objections);
  }

  private static TargetRequest to(Endpoint replica, Waiver... waivers) {
    return TargetRequest.of(Optional.of(replica), waivers);
  }

  private static TargetRequest inZone(String zone, Waiver... waivers) {
    return new TargetRequest(Optional.empty(), Optional.of(zone), Set.of(), Set.of(waivers));
  }

  @Test
  void theEngineChoosesIfAnyReplicaWillDo() {
    assertThat(SwitchoverPlan.of(BEST, equalReplicas()).target()).isEmpty();
  }

  @Test
  void confirmingWritesCountsMoreThanPriority() {
    assertThat(SwitchoverPlan.of(BEST, group(behind(A, 1), healthy(B, 100, 8))).target())
        .contains(B);
  }

  @Test
  void aFailedCheckBreaksATie() {
    assertThat(SwitchoverPlan.of(BEST, equalReplicas(blocking(Kind.OTHER, A, A))).target())
        .contains(B);
  }

  @Test
  void aFailedCheckDoesNotOverrulePriorityButSuggestsAnotherReplica() {
    SwitchoverPlan plan =
        SwitchoverPlan.of(
            BEST, group(healthy(A, 1, 9), healthy(B, 100, 9), blocking(Kind.OTHER, A, A)));

    assertThat(plan.refusalText())
        .isEqualTo("master:6379 stays the master:\n  fault\n    to do: repair");
    assertThat(plan.alternative()).contains(B);
    assertThatIllegalStateException().isThrownBy(plan::target);
  }

  @Test
  void aFailedCheckDoesNotOverruleTheZonePolicy() {
    Candidate remote = new Candidate(B, "west", 100, 9, true, true, true, false);
    SwitchoverFacts facts =
        new SwitchoverFacts(
            MASTER,
            Optional.of("east"),
            List.of(remote, healthy(A, 100, 8)),
            List.of(blocking(Kind.OTHER, A, A)));

    assertThat(SwitchoverPlan.of(BEST, facts).isRefused()).isTrue();
  }

  @Test
  void onlyARequestForItsZoneChoosesAReplicaThatThePolicyExcludes() {
    SwitchoverFacts facts =
        group(behind(A, 100), new Candidate(B, "west", 1, 9, true, false, true, false));

    assertThat(SwitchoverPlan.of(BEST, facts).target()).isEmpty();
    assertThat(SwitchoverPlan.of(inZone("west"), facts).target()).contains(B);
  }

  @Test
  void aReplicaThatLacksMemoryRanksBelowAWorsePriority() {
    Candidate small = new Candidate(A, "east", 1, 9, true, true, true, true);
    SwitchoverFacts facts = group(small, healthy(B, 100, 8));

    assertThat(SwitchoverPlan.of(inZone("east", Waiver.ALL_CHECKS), facts).target()).contains(B);
  }

  @Test
  void aZonesReplicaMustConfirmWrites() {
    Objection stalled = blocking(Kind.UNCONFIRMED_WRITES, A, A);
    SwitchoverFacts alone = group(behind(A, 1), healthy(B, 0, 9), stalled);

    assertThat(
            SwitchoverPlan.of(inZone("east"), group(behind(A, 1), healthy(B, 100, 9), stalled))
                .target())
        .contains(B);
    assertThat(SwitchoverPlan.of(inZone("east"), alone).refusals()).containsExactly(stalled);
    assertThat(SwitchoverPlan.of(to(A, Waiver.UNCONFIRMED_WRITES), alone).warnings())
        .containsExactly(stalled);
  }

  @Test
  void noWaiverFindsAReplicaInAnEmptyZone() {
    assertThat(SwitchoverPlan.of(inZone("west", Waiver.ALL_CHECKS), equalReplicas()).isRefused())
        .isTrue();
  }

  @Test
  void aReplicaThatIsLeavingIsAvoided() {
    assertThat(SwitchoverPlan.of(TargetRequest.avoiding(Set.of(A)), equalReplicas()).target())
        .contains(B);
  }

  @Test
  void anUpgradeExcusesOnlyTheOldMastersFormat() {
    TargetRequest upgrade = to(A, Waiver.OLD_MASTER_FORMAT);
    Objection ofMaster = blocking(Kind.DUMP_FORMAT, A, MASTER);
    Objection ofReplica = blocking(Kind.DUMP_FORMAT, A, B);

    assertThat(SwitchoverPlan.of(upgrade, equalReplicas(ofMaster)).target()).contains(A);
    assertThat(SwitchoverPlan.of(upgrade, equalReplicas(ofMaster, ofReplica)).refusals())
        .containsExactly(ofReplica);
  }

  @Test
  void ofTheOldMastersFaultsOnlyAMissingPermissionRefuses() {
    SwitchoverPlan denied =
        SwitchoverPlan.of(to(A), equalReplicas(blocking(Kind.PERMISSION, MASTER, MASTER)));

    assertThat(denied.isRefused()).isTrue();
    assertThat(denied.alternative()).isEmpty();
    assertThat(denied.wouldPassWith(Waiver.ALL_CHECKS)).isFalse();
    assertThat(SwitchoverPlan.of(to(A), equalReplicas(blocking(Kind.OTHER, MASTER, B))).target())
        .contains(A);
  }

  @Test
  void anUnknownSpellingOfAnAddressMeetsEveryReplicasObjections() {
    SwitchoverFacts facts = equalReplicas(blocking(Kind.OTHER, A, A));

    assertThat(SwitchoverPlan.of(to(new Endpoint("10.0.0.2", 6379)), facts).isRefused()).isTrue();
    assertThat(SwitchoverPlan.of(to(new Endpoint("B", 6379)), facts).target()).contains(B);
  }

  @Test
  void skippingTheChecksNeedsAWaiver() {
    SwitchoverFacts facts = SwitchoverFacts.unchecked(MASTER);

    assertThat(SwitchoverPlan.of(to(A), facts).isRefused()).isTrue();
    assertThat(SwitchoverPlan.of(to(A, Waiver.ALL_CHECKS), facts).target()).contains(A);
  }
}
