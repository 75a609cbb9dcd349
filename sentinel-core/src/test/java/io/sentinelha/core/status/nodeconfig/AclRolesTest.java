package io.sentinelha.core.status.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.NodeInfo;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replies to ACL LIST follow the documentation of Valkey 9.2. No server has written them. */
final class AclRolesTest {

  private static final NodeFacts VALKEY = NodeInfo.parse("valkey_version:9.2.0\r\n");
  private static final String READS = "~a:* -@all +get";

  private static List<String> listing(String reader, String app) {
    return List.of(
        "role reader " + reader,
        "role copier &news -@all +psync (resetchannels -@all +replconf)",
        "user app on nopass resetchannels -@all " + app);
  }

  private static AclRules app(String reader, String rules) {
    return AclRules.parse(listing(reader, rules)).getOrDefault("app", AclRules.NONE);
  }

  @ParameterizedTest
  @CsvSource({
    "-@all, true", "clearselectors, true", "ROLE=copier, true",
    "role=reader, false", "resetroles, false", "reset, false"
  })
  void aUserHasTheRightsOfARoleUntilItLosesTheRole(String change, boolean keepsThem) {
    AclRules after = app(READS, "role=reader,copier").with(List.of(change));

    assertThat(after.mayReplicate()).isEqualTo(keepsThem);
    assertThat(after.mayUseChannel("news")).isEqualTo(keepsThem);
  }

  @Test
  void aDefinitionNamesTheRolesWithoutCopyingTheirRights() {
    assertThat(app(READS, "role=reader").definition())
        .contains("role=reader")
        .doesNotContain("+get");
  }

  @Test
  void aRoleCountsForTheAppendOnlyFile() {
    assertThat(AofReplay.of(VALKEY, app("~* +@all", "role=reader"))).isEqualTo(AofReplay.COMPLETE);
    assertThat(AofReplay.of(VALKEY, app(READS, "role=reader")))
        .isEqualTo(AofReplay.SKIPS_ORDINARY_WRITES);
  }

  @ParameterizedTest
  @CsvSource({
    "~a:* -@all +get, role=copier, has different roles",
    "~a:* -@all +get, '', has different roles",
    "~b:* -@all +get, role=reader, has different permissions in the role 'reader'",
    "~a:* -@all +set, role=reader, has different permissions in the role 'reader'",
    "~a:* resetdbs -@all +get, role=reader, has different permissions in the role 'reader'",
    "~a:* -@all +get, role=reader future=1, has different permissions"
  })
  void aDifferenceInRolesOrUnknownRulesLocksClientsOut(String reader, String app, String how) {
    assertThat(
            UserDrift.between(listing(READS, "role=reader"), VALKEY, listing(reader, app), VALKEY))
        .containsExactly(new UserDrift.Difference("app", how, true));
  }

  @ParameterizedTest
  @CsvSource({
    "'role=reader,copier', ~a:* -@all +get, 'role=copier,reader'",
    "role=copier, ~unused +@all, role=copier",
    "role=reader, ~a:* alldbs -@all +get, sanitize-payload alldbs role=reader"
  })
  void equalRightsAreNoDifference(String onMaster, String reader, String app) {
    assertThat(UserDrift.between(listing(READS, onMaster), VALKEY, listing(reader, app), VALKEY))
        .isEmpty();
  }
}
