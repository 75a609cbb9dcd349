package io.sentinelha.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directive.Effect;
import io.sentinelha.core.config.directives.Directive.Scope;
import io.sentinelha.core.config.directives.DirectiveTables;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.testkit.NeedsRedis;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectivesTest {

  @TempDir Path folder;

  @Test
  void everyNameIsGivenOncePerScope() {
    Set<String> seen = new HashSet<>();

    for (Directive directive : Directives.all()) {
      boolean server = directive.scope() == Scope.SERVER;
      assertThat(seen.add((server ? "" : "sentinel ") + directive.name()))
          .as(directive.name())
          .isTrue();
      assertThat(directive.name()).isEqualTo(directive.name().toLowerCase(Locale.ROOT));
      assertThat(directive.description()).isNotEmpty().doesNotEndWith(".");
    }
  }

  /** Redis itself lists its directives when it is asked for one that it does not have. */
  @Test
  @NeedsRedis
  void everyDirectiveOfTheInstalledRedisIsKnown() throws Exception {
    List<String> names = InstalledRedis.directives(folder);

    assertThat(names).hasSizeGreaterThan(180);
    assertThat(names)
        .allMatch(name -> Directives.server(name).isPresent() || Directives.isIneffective(name));
  }

  @Test
  void documentedDefaultsAreTheActualDefaults() throws ConfigException {
    ConfigDirectory home = new ConfigDirectory(folder);
    SentinelConfig plain = home.readText(ConfigDirectory.ORDERS);
    StringBuilder lines = new StringBuilder(ConfigDirectory.ORDERS);
    for (Directive directive : Directives.all()) {
      boolean said = !directive.defaultValue().isEmpty() && !directive.name().equals("dir");
      said &= !directive.isAboutCluster(); // See ClusterLinesTest.
      if (said && directive.effect() != Effect.NONE) {
        String subject = directive.scope() == Scope.PRIMARY ? "orders " : "";
        String start = directive.scope() == Scope.SERVER ? "" : "sentinel ";
        lines.append(start + directive.name() + " " + subject + directive.defaultValue() + "\n");
      }
    }

    SentinelConfig spelled = home.readText(lines.toString());

    assertThat(spelled.state()).isEqualTo(plain.state());
    assertThat(spelled.server()).isEqualTo(plain.server());
    assertThat(spelled.denyScriptsReconfig()).isEqualTo(plain.denyScriptsReconfig());
  }

  /** The table and the code that applies it are separate, so a new row could lack its code. */
  @Test
  void everyDirectiveInTheTableIsApplied() {
    for (Scope scope : Scope.values()) {
      for (Directive directive : Directives.of(scope)) {
        ConfigDraft draft =
            switch (scope) {
              case SERVER -> new ServerDraft(folder);
              case SENTINEL -> new StateDraft();
              case PRIMARY -> new MasterDraft("orders", new Endpoint("127.0.0.1", 6379), 1, folder);
            };
        DirectiveArguments ones =
            DirectiveArguments.ofText(Collections.nCopies(directive.minArguments(), "1"));

        assertThat(catchThrowable(() -> draft.apply(directive, ones)) instanceof RuntimeException)
            .as(directive.name())
            .isFalse();
      }
    }
  }

  @Test
  void directivesAreFoundByAnyOfTheirNames() {
    assertThat(DirectiveTables.find("SENTINEL known-slave").orElseThrow().name())
        .isEqualTo("known-replica");
    assertThat(DirectiveTables.find("port").orElseThrow().form()).isEqualTo("port <port>");
    assertThat(DirectiveTables.find("known-sentinel").orElseThrow().form())
        .isEqualTo("sentinel known-sentinel <name> <ip> <port> <id>");
    assertThat(DirectiveTables.find("colour")).isEmpty();
  }

  @Test
  void tablesNameEveryDirective() {
    String page = DirectiveTables.toMarkdown();

    for (Directive directive : Directives.all()) {
      assertThat(page).contains(directive.name());
    }
    assertThat(page)
        .contains("| `sentinel down-after-milliseconds <name> <ms>` | `30000` | ")
        .contains(
            "| `metrics-port <port>` | `0` | HTTP port for metrics, probes and status; 0 for none | no |")
        .contains("; also known-slave | yes |")
        .contains("`protected-mode <yes\\|no>`");
    assertThat(page.lines().filter(line -> line.startsWith("|")).map(DirectivesTest::cells))
        .allMatch(cells -> cells >= 2 && cells <= 4);
  }

  private static long cells(String row) {
    return row.replace("\\|", "").chars().filter(c -> c == '|').count() - 1;
  }

  @Test
  void secretsAreMarked() {
    assertThat(
            Directives.all().stream()
                .filter(Directive::secret)
                .map(Directive::name)
                .collect(Collectors.toSet()))
        .containsExactlyInAnyOrder(
            "auth-pass",
            "sentinel-pass",
            "hello-secret",
            "requirepass",
            "user",
            "tls-key-file-pass",
            "tls-client-key-file-pass",
            "cluster.secret",
            "cluster.etcd.password",
            "cluster.etcd.ssl.password");
  }
}
