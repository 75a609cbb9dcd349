package io.sentinelha.core.status.nodeconfig;

import static io.sentinelha.core.status.health.GroupOfThree.FIRST;
import static io.sentinelha.core.status.health.GroupOfThree.MASTER;
import static io.sentinelha.core.status.health.GroupOfThree.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.health.GroupOfThree;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The findings about the settings, users and files of data nodes. */
final class DriftFindingsTest {

  private static final String OPEN = "user default on nopass ~* &* +@all";

  private static DriftFindings accepting(String entries) {
    return new DriftFindings(
        new GroupOfThree("none").commands(), false, AcceptedDifferences.parse(entries));
  }

  private static NodeReplies node(Endpoint at, String changes, String... users) {
    Map<String, String> settings = new HashMap<>();
    String defaults =
        "appendonly=no save= maxmemory=0 maxmemory-policy=noeviction timeout=0 masterauth= ";
    for (String pair : (defaults + changes).split(" ")) {
      settings.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
    }
    String info = "used_memory:5000\nmaster_link_status:up\n";
    return new NodeReplies(
        at, true, new NodeSettings(settings, NodeInfo.parse(info)), List.of(users));
  }

  private static List<Precheck.Item> objections(
      String accepted, NodeReplies master, NodeReplies replica) {
    return accepting(accepted).precheck(master, List.of(replica)).stream()
        .filter(Precheck.Item::blocks)
        .toList();
  }

  @Test
  void aRemedyNamesOneReplicaAndKeepsWhatWasAcceptedBefore() {
    List<Finding> found =
        accepting("appendonly")
            .findings(
                node(MASTER, "", OPEN),
                List.of(
                    node(FIRST, "appendonly=yes timeout=5", OPEN),
                    node(SECOND, "", OPEN, "user job on nopass")));

    assertThat(found).hasSize(2);
    assertThat(found.get(0).text()).contains("timeout").doesNotContain("appendonly");
    assertThat(found.get(0).remedy())
        .contains("accepted-differences appendonly,timeout;")
        .endsWith("copy-config p --only settings --to " + FIRST);
    assertThat(found.get(1).remedy())
        .contains("accepted-differences appendonly,user:job;")
        .endsWith("copy-config p --only users --to " + SECOND);
  }

  @Test
  void aDifferenceOfOneNodeIsAcceptedInBothRolesAndNowhereElse() {
    DriftFindings drift = accepting("Timeout@" + FIRST + ",user:job@" + FIRST);
    NodeReplies special = node(FIRST, "timeout=5", OPEN, "user job on nopass");

    assertThat(drift.findings(special, List.of(node(MASTER, "", OPEN)))).isEmpty();
    assertThat(
            drift.findings(
                node(MASTER, "", OPEN), List.of(special, node(SECOND, "timeout=5", OPEN))))
        .extracting(Finding::subject)
        .containsExactly(SECOND.toString());
  }

  @Test
  void anAcceptedLackOfPersistenceAllowsASwitchover() {
    NodeReplies master = node(MASTER, "appendonly=yes");

    assertThat(objections("", master, node(FIRST, ""))).hasSize(1);
    assertThat(objections("appendonly", master, node(FIRST, "timeout=5"))).isEmpty();
    assertThat(
            objections(
                "appendonly", master, node(FIRST, "maxmemory=9000 maxmemory-policy=allkeys-lru")))
        .hasSize(1);
  }

  @Test
  void anAcceptedLimitIsReportedOnceTheDataExceedsIt() {
    NodeReplies master = node(MASTER, "");
    NodeReplies small = node(FIRST, "maxmemory=4000");

    assertThat(accepting("maxmemory").findings(master, List.of(node(FIRST, "maxmemory=9000"))))
        .isEmpty();
    assertThat(accepting("maxmemory").findings(master, List.of(small)))
        .singleElement()
        .satisfies(finding -> assertThat(finding.remedy()).doesNotContain("deliberate"));
    assertThat(objections("maxmemory", master, small)).hasSize(1);
  }

  /** The remedies of status and of the checks before a switchover. */
  private static List<String> remedies(String ofMaster, String ofReplica) {
    NodeReplies master = node(MASTER, ofMaster);
    List<NodeReplies> replicas = List.of(node(FIRST, ofReplica));
    return List.of(
        accepting("").findings(master, replicas).get(0).remedy(),
        accepting("").precheck(master, replicas).get(0).finding().remedy());
  }

  @ParameterizedTest
  @CsvSource({
    "maxmemory-policy=allkeys-lru, maxmemory=9000, maxmemory=0",
    "maxmemory-policy=allkeys-lru, maxmemory=9000, maxmemory=90000",
    "maxmemory-policy=noeviction, maxmemory=4000, maxmemory=0",
    "maxmemory=9000, maxmemory-policy=volatile-lru, maxmemory-policy=noeviction",
    "maxmemory=9000 maxmemory-policy=allkeys-lru, replica-ignore-maxmemory=no, replica-ignore-maxmemory=yes",
    "save=, appendonly=no, appendonly=yes"
  })
  void noRemedySpreadsAValueThatLosesData(String both, String risky, String safe) {
    assertThat(remedies(both + " " + risky, both + " " + safe))
        .allMatch(remedy -> remedy.endsWith("--from " + FIRST + " --to " + MASTER));
    assertThat(remedies(both + " " + safe, both + " " + risky))
        .allMatch(remedy -> remedy.endsWith("--to " + FIRST) && !remedy.contains("--from"));
  }

  @Test
  void noCopyIsOfferedIfEachDirectionLosesData() {
    assertThat(remedies("maxmemory=9000 maxmemory-policy=allkeys-lru appendonly=yes", ""))
        .allMatch(remedy -> remedy.contains("set-server") && !remedy.contains("copy-config"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"save,", "save appendonly", "save@host", "user:"})
  void aMalformedListIsRejected(String entries) {
    assertThatIllegalArgumentException().isThrownBy(() -> AcceptedDifferences.parse(entries));
  }

  @Test
  void aPasswordThatTheGroupLacksIsReportedBeforeItReconnects() {
    String closed = "user default on #" + "a".repeat(64) + " ~* &* +@all";
    List<NodeReplies> replicas =
        List.of(node(FIRST, "", closed), node(SECOND, "masterauth=x", closed));

    assertThat(accepting("").findings(node(MASTER, "", closed), replicas))
        .extracting(Finding::text)
        .singleElement()
        .asString()
        .contains("but " + FIRST + " and this supervisor would reconnect");
    assertThat(accepting("").findings(node(MASTER, "tls-auth-clients-user=CN", closed), replicas))
        .isEmpty();
  }

  @Test
  void aMasterIsNotCopiedOverTwoReplicasThatAgree() {
    String user = "user billing on nopass";

    List<Finding> found =
        accepting("")
            .findings(
                node(MASTER, "", OPEN),
                List.of(
                    node(FIRST, "timeout=5", OPEN, user), node(SECOND, "timeout=5", OPEN, user)));

    assertThat(found)
        .hasSize(4)
        .allSatisfy(one -> assertThat(one.remedy()).endsWith("--to " + MASTER));
  }

  @Test
  void norAreTwoReplicasCopiedOverThreeNodesThatAgree() {
    List<NodeReplies> replicas =
        List.of(
            node(FIRST, "timeout=5", OPEN),
            node(SECOND, "timeout=5", OPEN),
            node(new Endpoint("10.0.0.4", 6379), "", OPEN),
            node(new Endpoint("10.0.0.5", 6379), "", OPEN));

    assertThat(accepting("").findings(node(MASTER, "", OPEN), replicas))
        .hasSize(2)
        .allSatisfy(one -> assertThat(one.remedy()).endsWith("--to " + one.subject()));
  }
}
