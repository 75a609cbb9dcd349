package io.sentinelha.proxy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.proxy.routing.Confirmers.AnyReplica;
import io.sentinelha.proxy.routing.Confirmers.Members;
import io.sentinelha.proxy.routing.Confirmers.Undecided;
import io.sentinelha.proxy.routing.RuleAnswer.Kind;
import io.sentinelha.quorum.stock.AliasedRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RuleAgreementTest {
  private static final String ALL = "- 1 all m:1 m:1 a:1 b:1";
  private static final String WITHOUT_B = "5.s1 1 some m:1 m:1 a:1";

  private final RuleAgreement agreement = new RuleAgreement(3);

  @Test
  void aNewConnectionNeedsAllServersUntilAMajorityAnswersALaterQuestion() {
    answer("s1", 0, ALL);
    assertThat(on(0)).isInstanceOf(Undecided.class);
    answer("s2", 0, ALL);
    assertThat(confirms(0, "b")).isTrue();

    answer("s1", 1, ALL);
    answer("s3", 0, ALL);
    assertThat(confirms(1, "b", "foreign")).isFalse();
    assertThat(confirms(1, "a", "b")).isTrue();

    answer("s2", 1, ALL);
    assertThat(confirms(1, "b")).isTrue();
    assertThat(confirms(1, "foreign", "m")).isFalse();
  }

  @Test
  void aConnectionKeepsItsRuleWithoutSupervisorsAndFollowsTheNextAgreement() {
    answer("s1", 1, WITHOUT_B);
    answer("s2", 1, WITHOUT_B);
    agreement.onLost(at("s2"));
    answer("s1", 1, "6.s1 1 all m:1 m:1 a:1 b:1");
    assertThat(confirms(1, "a")).isTrue();
    assertThat(confirms(1, "b")).isFalse();
    assertThat(on(2)).isInstanceOf(Undecided.class);

    answer("s3", 1, "6.s1 1 all m:1 m:1 a:1 b:1");
    assertThat(confirms(1, "b")).isTrue();
  }

  @Test
  void aRuleHoldsOnlyForTheMasterThatAMajorityNames() {
    answer("s1", 1, ALL);
    answer("s2", 1, "- 1 all a:1 m:1 a:1 b:1");
    assertThat(on(1)).isInstanceOf(Undecided.class);

    answer("s3", 1, ALL);
    Members members = (Members) on(1);
    assertThat(members.confirms(List.of("m:1"), List.of("b:1"), List.of(), 1)).isTrue();
    assertThat(members.confirms(List.of("a:1"), List.of("b:1"), List.of(), 1)).isFalse();
    assertThat(members.confirms(List.of("a:1"), List.of("b:1", "m:1"), List.of(), 1)).isTrue();
  }

  @Test
  void aSupervisorThatHasLostItsStateNeitherDecidesAloneNorStopsWrites() {
    give(
        "s1",
        1,
        new RuleAnswer("s1", true, 1, Kind.RULE, AliasedRule.parse("- 1 all m:1 m:1")),
        "m:1");
    assertThat(on(1)).isInstanceOf(Undecided.class);

    answer("s2", 1, ALL);
    answer("s3", 1, ALL);
    assertThat(confirms(1, "a")).isTrue();
  }

  @Test
  void neitherASecondAddressNorANonVoterCompletesAMajority() {
    answer("s1", 1, ALL);
    give("again", 1, new RuleAnswer("s1", true, 3, Kind.RULE, AliasedRule.parse(ALL)), "m:1");
    give("s4", 1, new RuleAnswer("s4", false, 3, Kind.RULE, AliasedRule.parse(ALL)), "m:1");

    assertThat(on(1)).isInstanceOf(Undecided.class);
  }

  @Test
  void theLargerOfWaitReplicasAndKApplies() {
    answer("s1", 1, "- 2 all m:1 m:1 a:1 b:1 c:1");
    answer("s2", 1, "- 2 all m:1 m:1 a:1 b:1 c:1");
    Members members = (Members) on(1);

    assertThat(members.confirms(List.of("m:1"), List.of("a:1"), List.of(), 1)).isFalse();
    assertThat(members.confirms(List.of("m:1"), List.of("a:1", "b:1"), List.of(), 1)).isTrue();
    assertThat(members.confirms(List.of("m:1"), List.of("a:1", "b:1", "x:1"), List.of(), 3))
        .isFalse();
    assertThat(members.confirms(List.of("x:1"), List.of("a:1", "b:1"), List.of(), 1)).isFalse();
  }

  @Test
  void supervisorsAgreeAlthoughTheyKnowTheServersByDifferentAddresses() {
    String named = "- 1 all nat:1 nat:1 A.test.:1,10.0.0.2:1 [2001:db8::3]:1";
    give("s1", 1, new RuleAnswer("s1", true, 3, Kind.RULE, AliasedRule.parse(named)), "nat:1");
    answer("s2", 1, "- 1 all m:1 m:1 10.0.0.2:1 b.test:1,[2001:DB8:0::3]:1");

    assertThat(List.of("a.test", "10.0.0.2", "2001:db8:0:0:0:0:0:3", "B.TEST", "::ffff:10.0.0.2"))
        .allMatch(host -> confirms(1, host));
    assertThat(confirms(2, "a.test", "10.0.0.2")).as("one server twice").isFalse();
    assertThat(confirms(2, "a.test", "b.test")).isTrue();
  }

  @Test
  void anAddressThatSupervisorsTakeForDifferentServersCountsForNeither() {
    answer("s1", 1, "- 1 all m:1 m:1 a:1,10.0.0.2:1 b:1");
    answer("s2", 1, "- 1 all m:1 m:1 a:1 b:1,10.0.0.2:1");

    assertThat(confirms(1, "10.0.0.2")).isFalse();
    assertThat(confirms(1, "a")).isTrue();
  }

  @Test
  void redisSentinelsCountWithTheirServersOnlyBesideANewerOne() {
    give("s1", 1, RuleAnswer.without("s1", 3, Kind.NO_REPLICA_SET), "m:1", "a:1", "b:1");
    give("s2", 1, RuleAnswer.without("s2", 3, Kind.NO_REPLICA_SET), "m:1", "a:1", "b:1");
    assertThat(on(2)).isEqualTo(new AnyReplica(Kind.NO_REPLICA_SET.consequence));

    agreement.onLost(at("s2"));
    answer("s3", 1, ALL);
    assertThat(confirms(1, "b")).isTrue();
    assertThat(confirms(1, "foreign")).isFalse();
  }

  @Test
  void aGroupOfAnotherLevelNeedsNoMajorityButOneSupervisorCannotEndARule() {
    answer("s1", 0, ALL); // It has yet to find that the servers are bundled ones.
    give("s1", 0, RuleAnswer.without("s1", 3, Kind.NO_RULE), "m:1");
    assertThat(on(1)).isInstanceOf(AnyReplica.class);

    answer("s2", 1, ALL);
    answer("s3", 1, ALL);
    agreement.onLost(at("s2"));
    agreement.onLost(at("s3"));
    give("s1", 1, RuleAnswer.without("s1", 3, Kind.REFUSED), "m:1");
    assertThat(on(1)).isInstanceOf(Members.class);

    give("s2", 1, RuleAnswer.without("s2", 3, Kind.REFUSED), "m:1");
    assertThat(on(1)).isInstanceOf(Members.class);
  }

  @Test
  void aRefusalHidesTheLevelButARuleThatCannotBeReadConfirmsNothing() {
    give("s1", 1, RuleAnswer.without("s1", 3, Kind.REFUSED), "m:1");
    give("s2", 1, RuleAnswer.without("s2", 3, Kind.REFUSED), "m:1");
    assertThat(on(1)).isEqualTo(new AnyReplica(Kind.REFUSED.consequence));

    give("s1", 1, RuleAnswer.without("s1", 3, Kind.UNREADABLE), "m:1");
    give("s2", 1, RuleAnswer.without("s2", 3, Kind.UNREADABLE), "m:1");
    assertThat(on(1)).isInstanceOf(Confirmers.Undecided.class);
  }

  @Test
  void aMemberWithTwoConnectionsCountsOnlyWithBoth() {
    answer("s1", 1, "- 1 all m:1 m:1 a:1,10.0.0.2:1 b:1");
    answer("s2", 1, "- 1 all m:1 m:1 a:1,10.0.0.2:1 b:1");
    Members members = (Members) on(1);

    assertThat(members.confirms(List.of("m:1"), List.of("a:1"), List.of("a:1"), 1)).isFalse();
    assertThat(members.confirms(List.of("m:1"), List.of("a:1"), List.of("10.0.0.2:1"), 1))
        .isFalse();
    assertThat(members.confirms(List.of("m:1"), List.of("a:1", "a:1"), List.of("b:1"), 1)).isTrue();
  }

  private void answer(String id, long ticket, String rule) {
    give(id, ticket, new RuleAnswer(id, true, 3, Kind.RULE, AliasedRule.parse(rule)), "m:1");
  }

  private void give(
      String host, long ticket, RuleAnswer answer, String master, String... replicas) {
    Map<HostPort, String> zones = new HashMap<>();
    Stream.of(replicas).forEach(replica -> zones.put(HostPort.parse(replica), ""));
    agreement.onAnswer(
        at(host), ticket, answer, new SupervisorReport(HostPort.parse(master), 4, 0, 0, zones));
  }

  private static HostPort at(String host) {
    return new HostPort(host, 26379);
  }

  private Confirmers on(long ticket) {
    return agreement.agreed().forConnection(ticket);
  }

  private boolean confirms(long ticket, String... hosts) {
    List<String> replicas = Stream.of(hosts).map(host -> ServerNames.comparable(host, 1)).toList();
    return ((Members) on(ticket)).confirms(List.of("m:1"), replicas, List.of(), 1);
  }
}
