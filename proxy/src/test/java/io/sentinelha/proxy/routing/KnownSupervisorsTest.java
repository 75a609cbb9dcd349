package io.sentinelha.proxy.routing;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each letter stands for a supervisor. */
final class KnownSupervisorsTest {

  private KnownSupervisors known = new KnownSupervisors(Set.of());

  private static Set<HostPort> at(String letters) {
    return letters.chars().mapToObj(c -> new HostPort(Character.toString(c), 1)).collect(toSet());
  }

  private void discover(String configured, String group) {
    known = new KnownSupervisors(at(configured));
    list(configured, group);
    list(group, group);
    assertKnows(group, group.length());
  }

  private void list(String answering, String group) {
    for (HostPort from : at(answering)) {
      known.onListed(from, from.host(), at(group.replace(from.host(), "")));
    }
  }

  private void lose(String supervisors) {
    at(supervisors).forEach(known::onLost);
  }

  private void assertKnows(String addresses, int size) {
    assertThat(known.addresses()).isEqualTo(at(addresses));
    assertThat(known.size()).isEqualTo(size);
  }

  @Test
  void twoThatStopTogetherAreForgottenOnceNoSupervisorListsThem() {
    discover("abc", "abcde");
    lose("de");
    list("ab", "abc");
    assertKnows("abcde", 5);

    list("c", "abc");
    assertKnows("abc", 3);
  }

  @Test
  void followsAGroupWhoseMembersAreAllReplaced() {
    discover("abc", "abc");
    list("abcdef", "abcdef");
    lose("abc");
    list("def", "def");
    assertKnows("abcdef", 3);

    list("defgh", "defgh");
    lose("de");
    list("fgh", "fgh");
    assertKnows("abcfgh", 3);
  }

  @Test
  void keepsEveryAddressThroughItsOwnPartition() {
    discover("a", "abcde");
    lose("abcde");
    assertKnows("abcde", 5);

    list("e", "abcde");
    assertKnows("abcde", 5);
  }

  @Test
  void aMinorityThatHasLostItsStateDoesNotBecomeAMajority() {
    discover("a", "abcde");
    lose("abcde");
    list("e", "e");
    assertKnows("abcde", 5);

    list("a", "a");
    assertKnows("ae", 5);
  }

  @Test
  void aResetOfEverySupervisorLeavesAWayBack() {
    discover("a", "abcd");
    lose("a");
    list("b", "b");
    list("c", "c");
    list("d", "d");

    assertKnows("abcd", 3);
  }

  @Test
  void oneSupervisorUnderTwoAddressesCountsOnce() {
    discover("a", "abcd");
    lose("abcd");
    known.onListed(new HostPort("a", 1), "same", Set.of());
    known.onListed(new HostPort("b", 1), "same", Set.of());

    assertThat(known.size()).isEqualTo(4);
  }

  @Test
  void theConfiguredMajorityCanDropASupervisorThatStillAnswers() {
    discover("abc", "abcde");
    list("de", "de");
    list("abc", "abc");

    assertKnows("abc", 3);
  }
}
