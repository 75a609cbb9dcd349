package io.sentinelha.quorum.view;

import static io.sentinelha.quorum.view.Fixtures.A;
import static io.sentinelha.quorum.view.Fixtures.B;
import static io.sentinelha.quorum.view.Fixtures.C;
import static io.sentinelha.quorum.view.Fixtures.FIRST;
import static io.sentinelha.quorum.view.Fixtures.NEW_B;
import static io.sentinelha.quorum.view.Fixtures.SECOND;
import static io.sentinelha.quorum.view.Fixtures.at;
import static io.sentinelha.quorum.view.Fixtures.member;
import static io.sentinelha.quorum.view.Fixtures.set;
import static io.sentinelha.quorum.view.Fixtures.view;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ViewChangeTest {

  private final View three = view(FIRST, set(1, A, B, C));

  private static Report promise(ServerState server, long offset) {
    return server.promise(SECOND).orElseThrow().report(at(offset));
  }

  private static Report emptyPromise(String id) {
    return ServerState.initial(id).promise(SECOND).orElseThrow().report(new Position(id, 0));
  }

  private static ViewChange change(Set<Member> known, Report... reports) {
    Map<String, Report> byAddress = new LinkedHashMap<>();
    for (Report report : reports) {
      byAddress.put("host-" + report.id().charAt(0) + ":6379", report);
    }
    return new ViewChange(SECOND, byAddress, set(1, A, B, C), known);
  }

  private static ViewChange change(Report... reports) {
    return change(Set.of(A, B, C), reports);
  }

  @Test
  void theHighestRankAmongTwoOfThreeWitnessesMayLead() {
    Report behind = promise(member(B, three), 11);
    Report ahead = promise(member(C, three), 12);
    ViewChange change = change(behind, ahead);

    assertThat(change(ahead).setWithoutQuorum()).contains(three.newestSet());
    assertThat(change.setWithoutQuorum()).isEmpty();
    assertThat(change.source()).contains(ahead);
    assertThat(change.isUpToDate(ahead)).isTrue();
    assertThat(change.isUpToDate(behind)).isFalse();
    assertThat(change.nextView()).isEqualTo(view(SECOND, three.newestSet()));
  }

  /** The leader would create a group of just the servers that have promised. */
  private ViewChange remembering(Report... reports) {
    Map<String, Report> byAddress = new LinkedHashMap<>();
    for (Report report : reports) {
      byAddress.put("host-" + report.id().charAt(0) + ":6379", report);
    }
    Member[] seen =
        byAddress.entrySet().stream()
            .map(entry -> new Member(entry.getValue().id(), entry.getKey()))
            .toArray(Member[]::new);
    Set<Member> known = new HashSet<>(List.of(A, B, C));
    Stream.of(seen).filter(server -> !server.id().endsWith("late")).forEach(known::add);
    return new ViewChange(SECOND, byAddress, Optional.of(three), set(1, seen), known);
  }

  @Test
  void emptyServersDoNotCreateARememberedGroupAgainUnlessForced() {
    ViewChange change = remembering(emptyPromise("a2"), emptyPromise("b2"), emptyPromise("d"));

    assertThat(change.setWithoutQuorum()).contains(three.newestSet());
    assertThat(change.forced().setWithoutQuorum()).isEmpty();
    assertThat(change.forced().nextView().era()).isNotEqualTo(three.era());
  }

  @Test
  void aNewGroupIsCreatedWhenEveryRememberedMemberHasBeenReplaced() {
    ViewChange change = remembering(emptyPromise("a2"), emptyPromise("b2"), emptyPromise("c2"));

    assertThat(change.setWithoutQuorum()).isEmpty();
    assertThat(change.createsGroup()).isTrue();
    assertThat(change.nextView().era()).isNotEqualTo(three.era());
  }

  @Test
  void aServerThatStartedAfterTheFirstPromiseDoesNotShowThatTheGroupHasEnded() {
    ViewChange change = remembering(emptyPromise("a2"), emptyPromise("b2"), emptyPromise("clate"));

    assertThat(change.createsGroup()).isFalse();
    assertThat(change.isEligible(emptyPromise("clate"))).isFalse();
  }

  @Test
  void aLaterTermOutranksAHigherOffset() {
    Report later = promise(member(C, view(new Term(1, 8), three.newestSet())), 11);

    assertThat(change(promise(member(B, three), 99), later).source()).contains(later);
  }

  @Test
  void aPromiseToAnotherLeaderOfTheSameEpochDoesNotCount() {
    Report other = member(B, three).promise(new Term(2, 6)).orElseThrow().report(at(10));

    assertThat(change(other, promise(member(C, three), 10)).setWithoutQuorum()).isPresent();
  }

  @Test
  void withTooFewWitnessesAllServersMustPromise() {
    Report a = promise(member(A, three).restart(at(10), false), 10);
    Report c = promise(member(C, three), 10);

    assertThat(change(a, c).setWithoutQuorum()).isPresent();
    assertThat(change(emptyPromise("b2"), c).setWithoutQuorum()).isPresent();
    assertThat(change(a, emptyPromise("b2"), c).setWithoutQuorum()).isEmpty();
  }

  @Test
  void aServerThatIsNoMemberMayBeTheSourceButNotTheMaster() {
    Report outsider = promise(member(NEW_B, three), 12);
    ViewChange change =
        change(promise(member(A, three), 10), outsider, promise(member(C, three), 10));

    assertThat(change.source()).contains(outsider);
    assertThat(change.isEligible(outsider)).isFalse();
    assertThat(change.isUpToDate(outsider)).isFalse();
  }

  /**
   * If B alone could start the second term and then lost its disk, A would replace it and confirm
   * writes in the first term. Any server that had replicated from B would outrank those writes.
   */
  @Test
  void aTermDoesNotRestOnPromisesThatLostDisksCouldErase() {
    View two = view(FIRST, set(1, A, B));
    Report b = promise(member(B, two), 10);

    assertThat(change(b).setWithoutQuorum()).isPresent();
    assertThat(change(promise(member(A, two), 10), b).setWithoutQuorum()).isEmpty();
  }

  /**
   * B promises and loses its disk. A replaces it, confirms a write with the new B, and loses its
   * disk too. The old promise of B must not pass for proof that the new B is gone.
   */
  @Test
  void aDelayedPromiseOfAPredecessorDoesNotAccountForItsSuccessor() {
    Report oldB = promise(member(B, three), 10);
    Report c = promise(member(C, three.propose(three.newestSet().with(NEW_B))), 10);

    assertThat(change(emptyPromise("a2"), oldB, c).setWithoutQuorum())
        .contains(set(1, A, C, NEW_B));
  }

  @Test
  void anUnfinishedChangeOfTheReplicaSetCarriesOver() {
    View joint = three.propose(set(1, A, B));

    assertThat(
            change(promise(member(C, three), 10), promise(member(B, joint), 10)).nextView().sets())
        .isEqualTo(joint.sets());
  }

  @Test
  void theFirstViewNeedsEveryServerAndTakesItsEraFromTheNonce() {
    ViewChange all = change(emptyPromise("a"), emptyPromise("b"), emptyPromise("c"));

    assertThat(change(emptyPromise("a"), emptyPromise("b")).setWithoutQuorum()).isPresent();
    assertThat(all.setWithoutQuorum()).isEmpty();
    assertThat(all.nextView().era()).isEqualTo(SECOND.nonce());
  }

  @Test
  void aForcedViewHoldsOnlyTheServersThatPromised() {
    assertThat(change(promise(member(C, three), 10)).forced().nextView())
        .isEqualTo(view(SECOND, set(1, C)));
  }

  /** B is silent, and C runs at its address. */
  @Test
  void aFellowMemberAtAnAddressDoesNotShowThatItsOwnerIsGone() {
    Report c = promise(member(C, three), 10);

    assertThat(hasQuorum(Map.of(A.address(), emptyPromise("a2"), B.address(), c))).isFalse();
  }

  @Test
  void allServersAreAQuorumAtWhicheverOfTheirAddressesTheyRun() {
    Report b = promise(member(B, three).restart(at(10), false), 10);
    Report c = promise(member(C, three), 10);

    assertThat(hasQuorum(Map.of(A.address(), b, B.address(), c, C.address(), emptyPromise("a2"))))
        .isTrue();
  }

  @Test
  void oneNewServerAtTwoAddressesReplacesOnlyOneMember() {
    Report empty = emptyPromise("a2");
    Report c = promise(member(C, three), 10);

    assertThat(hasQuorum(Map.of(A.address(), empty, B.address(), empty, C.address(), c))).isFalse();
  }

  private boolean hasQuorum(Map<String, Report> byAddress) {
    return new ViewChange(SECOND, byAddress, three.newestSet(), Set.of(A, B, C))
        .setWithoutQuorum()
        .isEmpty();
  }
}
