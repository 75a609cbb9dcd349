package io.sentinelha.it.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Query;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The supervisor has the commands and ACL categories of redis-sentinel, plus a few of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SharesCores
final class CommandListTest {

  /** Commands that only Sentinel HA has; {@link Deviation} gives the reasons. */
  private static final Set<String> MORE =
      Set.of(
          "quit",
          "client|setinfo",
          "sentinel|history",
          "sentinel|explain",
          "sentinel|whatif",
          "sentinel|can-stop",
          "sentinel|renamed-commands",
          "sentinel|start-role",
          "sentinel|is-ready",
          "sentinel|prepare-stop",
          "sentinel|precheck",
          "sentinel|status",
          "sentinel|cluster",
          "sentinel|switchover",
          "sentinel|pause",
          "sentinel|resume",
          "sentinel|remove-replica",
          "sentinel|remove-supervisor",
          "sentinel|proxy",
          "sentinel|removals",
          "sentinel|standby",
          "sentinel|summary",
          "sentinel|copies",
          "sentinel|primary",
          "sentinel|primaries",
          "sentinel|get-primary-addr-by-name",
          "sentinel|is-primary-down-by-addr");

  @AutoClose private SharedGroup twins;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    twins = SharedGroup.start(directory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COMMAND LIST",
        "COMMAND LIST FILTERBY PATTERN sentinel*",
        "COMMAND LIST FILTERBY PATTERN *",
        "COMMAND LIST FILTERBY ACLCAT admin",
        "ACL CAT",
        "ACL CAT admin",
        "ACL CAT dangerous",
        "ACL CAT fast",
        "ACL CAT slow",
        "ACL CAT pubsub",
        "ACL CAT connection"
      })
  void commandListsMatch(String request) throws IOException {
    Set<String> theirs = list(twins.real, request);
    Set<String> ours = list(twins.ours, request);

    assertThat(theirs).doesNotContainAnyElementsOf(MORE);
    ours.removeAll(MORE);
    assertThat(ours).isEqualTo(theirs);
  }

  private static Set<String> list(ComparedSupervisor side, String request) throws IOException {
    return RespClient.elements(Query.call(side.port(), request.split(" "))).stream()
        .map(RespClient::text)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
