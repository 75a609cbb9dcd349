package io.sentinelha.quorum.view;

import static io.sentinelha.quorum.view.Fixtures.A;
import static io.sentinelha.quorum.view.Fixtures.B;
import static io.sentinelha.quorum.view.Fixtures.C;
import static io.sentinelha.quorum.view.Fixtures.FIRST;
import static io.sentinelha.quorum.view.Fixtures.NEW_B;
import static io.sentinelha.quorum.view.Fixtures.SECOND;
import static io.sentinelha.quorum.view.Fixtures.set;
import static io.sentinelha.quorum.view.Fixtures.view;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ViewTest {

  private final View three = view(FIRST, set(1, A, B, C));

  private static long confirmed(View view, long a, long b, long c) {
    Map<String, Long> offsets = Map.of("a", a, "b", b, "c", c);
    return view.confirmedOffset(id -> offsets.getOrDefault(id, -1L));
  }

  @Test
  void aWriteNeedsTheMasterAndKReplicas() {
    assertThat(confirmed(three, 30, 10, 20)).isEqualTo(20);
    assertThat(confirmed(three, 30, -1, -1)).isEqualTo(-1);
    assertThat(confirmed(view(FIRST, set(2, A, B, C)), 30, 10, 20)).isEqualTo(10);
    assertThat(confirmed(view(FIRST, set(1, A)), 30, 30, 30)).isEqualTo(-1);
  }

  @Test
  void duringAChangeAWriteNeedsAQuorumOfEachSet() {
    assertThat(confirmed(three.propose(set(1, A, B)), 30, 10, 20)).isEqualTo(10);
    assertThat(confirmed(view(FIRST, set(1, A, B)).propose(set(1, A, B, C)), 30, 10, 20))
        .isEqualTo(10);
  }

  @Test
  void aChangeIsCommittedOnceTheOldAndTheNewSetHaveStoredIt() {
    View joint = view(FIRST, set(1, A, B)).propose(set(1, A, C));

    assertThat(joint.commit(Set.of("a", "b")::contains)).isEqualTo(joint);
    assertThat(joint.commit(Set.of("a", "c")::contains)).isEqualTo(joint);
    assertThat(joint.commit(id -> true)).isEqualTo(new View(7, FIRST, 2, List.of(set(1, A, C))));
    assertThat(three.commit(id -> true)).isEqualTo(three);
  }

  @Test
  void aMemberThatLostItsDiskIsReplacedWithoutItsAgreement() {
    View two = view(FIRST, set(1, A, B));
    View joint = two.propose(two.newestSet().with(NEW_B));

    assertThat(joint.commit(Set.of("a", "b2")::contains).sets()).containsExactly(set(1, A, NEW_B));
  }

  @Test
  void forceOutRemovesAMemberFromEverySet() {
    assertThat(three.propose(set(1, A, B)).forceOut(B).sets())
        .containsExactly(set(1, A, C), set(1, A));
  }

  @Test
  void viewsAreOrderedByTermAndThenByVersion() {
    View amended = three.propose(set(1, A, B));

    assertThat(amended.isAfter(three)).isTrue();
    assertThat(three.isAfter(three)).isFalse();
    assertThat(view(SECOND, set(1, A, B)).isAfter(amended)).isTrue();
  }

  @Test
  void aMemberThatMovesToTheAddressOfAnotherDoesNotReplaceIt() {
    Member moved = new Member("b", C.address());

    assertThat(three.newestSet().with(moved))
        .isEqualTo(set(1, A, new Member("c", B.address()), moved));
  }

  @Test
  void loweringKNeedsOnlyTheMembersThatEveryViewChangeWouldMeet() {
    View joint = view(FIRST, set(2, A, B, C)).propose(set(1, A, B, C));

    assertThat(joint.commit(Set.of("a")::contains)).isEqualTo(joint);
    assertThat(joint.commit(Set.of("a", "b")::contains).sets()).containsExactly(set(1, A, B, C));
  }
}
