package io.sentinelha.quorum.view;

import static io.sentinelha.quorum.view.Fixtures.A;
import static io.sentinelha.quorum.view.Fixtures.B;
import static io.sentinelha.quorum.view.Fixtures.FIRST;
import static io.sentinelha.quorum.view.Fixtures.set;
import static io.sentinelha.quorum.view.Fixtures.view;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ViewTextTest {

  @Test
  void parsesWhatTheValuesWrite() {
    Term term = new Term(Long.MAX_VALUE, 0);
    Rank rank = new Rank(7, term, 42);
    Member ipv6 = new Member("d_4", "[::1]:6379");
    View joint = view(FIRST, set(1, A, B)).propose(set(2, A, B, ipv6));

    assertThat(ViewText.term(term.toString())).contains(term);
    assertThat(ViewText.rank(rank.toString())).contains(rank);
    assertThat(ViewText.rank(Rank.NONE.toString())).contains(Rank.NONE);
    assertThat(ViewText.member(ipv6.toString())).contains(ipv6);
    assertThat(ViewText.view(joint.toString())).contains(joint);
  }

  @Test
  void theStoredFormatOfAViewStaysTheSame() {
    assertThat(view(FIRST, set(1, A, B))).hasToString("7/1.7.0;1,a@host-a:6379,b@host-b:6379");
  }

  @Test
  void rejectsMalformedTermsAndRanks() {
    assertThat(
            List.of(
                "", "1", "1.", "-1.2", "+1.2", "1.2.3", " 1.2", "1.2\n", "9223372036854775808.1"))
        .allSatisfy(text -> assertThat(ViewText.term(text)).isEmpty());
    assertThat(List.of("", "1.2.3", "7/1.2", "7/1.2.-3", "7/1.2.3.4", "7/1.2.9999999999999999999"))
        .allSatisfy(text -> assertThat(ViewText.rank(text)).isEmpty());
  }

  @Test
  void rejectsMalformedMembers() {
    assertThat(
            List.of(
                "", "a", "a@", "@h:1", "a@h 1", "a@h,1", "a@h;1", "a@h@1", "a".repeat(41) + "@h"))
        .allSatisfy(text -> assertThat(ViewText.member(text)).isEmpty());
  }

  @Test
  void rejectsMalformedViews() {
    assertThat(
            List.of(
                "",
                "7/1.2.0",
                "7/1.2.0;",
                "7/1.2;1,a@h",
                "7/1.2.0;a@h",
                "7/1.2.0;0,a@h",
                "7/1.2.0;1,a@h,",
                "7/1.2.0;1,a@h;",
                "7/1.2.0;1,a",
                "7/1.2.0;9999999999,a@h"))
        .allSatisfy(text -> assertThat(ViewText.view(text)).isEmpty());
  }
}
