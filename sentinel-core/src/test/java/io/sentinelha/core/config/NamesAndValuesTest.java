package io.sentinelha.core.config;

import static io.sentinelha.core.config.ConfigDirectory.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.testkit.Slow;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits on the content and size of names, values and includes. */
class NamesAndValuesTest {

  @TempDir Path folder;
  private ConfigDirectory home;

  @BeforeEach
  void createDirectory() {
    home = new ConfigDirectory(folder);
  }

  @Test
  void aPasswordIsAnyBytes() throws ConfigException {
    Credentials auth =
        home.master(ORDERS + "sentinel auth-pass orders p\u00e9\nsentinel auth-user orders \u00ff")
            .settings()
            .auth();

    assertThat(auth).isEqualTo(Credentials.NONE.withUser("\udcff").withPassword("p\udce9"));
  }

  /** An earlier release saved such ids without validating them. */
  @Test
  void peersWithInvalidIdsAreIgnored() throws ConfigException {
    String peer = ORDERS + "sentinel known-sentinel orders 10.0.0.1 5 ";
    for (String id : List.of("''", "\"a\\x1b\"", "z".repeat(5_000))) {
      assertThat(home.warnings(peer + id)).singleElement().asString().contains(" is ignored: ");
      assertThat(home.master(peer + id).peers()).isEmpty();
    }
  }

  @Test
  void namesAndValuesHaveAMaximumLength() {
    assertThat(home.problems("sentinel monitor " + "x".repeat(1_025) + " 127.0.0.1 1 1"))
        .singleElement()
        .asString()
        .contains(" must have a name of at most 1024 bytes: got x")
        .hasSizeLessThan(700);
    assertThat(home.problems(ORDERS + "sentinel rename-command orders A " + "x".repeat(1_025)))
        .singleElement()
        .asString()
        .contains(" must have as new name a name of at most 1024 bytes");
    assertThat(home.problems("requirepass " + "x".repeat(65_537)))
        .containsExactly("sentinel.conf:1: has an argument of more than 65536 bytes");
  }

  @Test
  void aWrongMasterHidesNoOtherProblem() {
    assertThat(
            home.problems(
                """
                sentinel monitor orders 127.1 1 2
                sentinel known-replica orders replica/example 5
                sentinel down-after-milliseconds orders soon
                sentinel parallel-syncs orders 1
                """))
        .hasSize(3)
        .satisfies(all -> assertThat(all.get(1)).startsWith("sentinel.conf:2: known-replica for"))
        .last()
        .isEqualTo(
            "sentinel.conf:3: down-after-milliseconds for 'orders' must be a whole number:"
                + " got soon");
  }

  @Test
  @Slow
  void aHundredProblemsAreListedAndTheRestCounted() {
    assertThat(home.problems("prot 1\n".repeat(100_000)))
        .hasSize(101)
        .contains("sentinel.conf:100: prot is not a known directive: did you mean 'port'?")
        .last()
        .isEqualTo("sentinel.conf: and 99900 more errors");
  }

  @Test
  @Slow
  void exponentialIncludesHitTheLimit() {
    for (int i = 0; i < 40; i++) {
      String next = "include " + (i + 1) + ".conf\n";
      home.with(i + ".conf", next + next);
    }
    home.with("40.conf", "");

    assertThat(home.problems("include 0.conf\nport x\n"))
        .hasSize(2)
        .satisfies(all ->
            assertThat(all.get(0))
                .contains(
                    "include must not make included files longer than 200000 lines and 16 MiB"
                        + " in all"))
        .last()
        .isEqualTo("sentinel.conf:2: port must be a whole number: got x");
  }
}
