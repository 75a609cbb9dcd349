package io.sentinelha.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultUserTest {

  private static final String FOO =
      "2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae";

  @TempDir Path folder;
  private ConfigDirectory home;

  @BeforeEach
  void createDirectory() {
    home = new ConfigDirectory(folder);
  }

  private DefaultUser user(String content) throws ConfigException {
    return home.readText(content).defaultUser();
  }

  @Test
  void noPasswordIsNeededByDefault() throws ConfigException {
    assertThat(user("")).isEqualTo(DefaultUser.OPEN);
    assertThat(user("").accepts("anything")).isTrue();
  }

  @Test
  void requirepassIsThePassword() throws ConfigException {
    assertThat(user("requirepass foo")).isEqualTo(new DefaultUser(false, Set.of(FOO)));
    assertThat(user("requirepass foo").accepts("foo")).isTrue();
    assertThat(user("requirepass foo").accepts("bar")).isFalse();
    assertThat(user("requirepass ''")).isEqualTo(DefaultUser.OPEN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "user default on nopass ~* &* +@all",
        "user default on nopass sanitize-payload ~* &* +@all",
        "user default ON nopass allkeys allchannels allcommands",
        "user default on nopass skip-sanitize-payload resetkeys &* +@all clearselectors",
        "user default off -@all resetchannels on nopass &* +@all",
        "user default on >foo reset on nopass &* +@all",
      })
  void linesThatRestrictNothingAreRead(String line) throws ConfigException {
    assertThat(user(line)).isEqualTo(DefaultUser.OPEN);
  }

  @Test
  void passwordsMayBeGivenPlainOrHashedAndTakenBack() throws ConfigException {
    assertThat(user("user default on #" + FOO + " >bar >x <x ~* &* +@all").passwordHashes())
        .containsExactlyInAnyOrder(FOO, DefaultUser.hash("bar"));
    assertThat(user("user default on >foo >bar !" + FOO + " &* +@all").passwordHashes())
        .containsExactly(DefaultUser.hash("bar"));
    assertThat(user("user default on nopass >foo &* +@all").needsNoPassword()).isFalse();
    assertThat(user("user default on >foo resetpass >bar &* +@all").accepts("foo")).isFalse();
  }

  @Test
  void userLineOverridesRequirepassAsInRedis() throws ConfigException {
    String both = "requirepass foo\nuser default on nopass ~* &* +@all\n";

    assertThat(user(both)).isEqualTo(DefaultUser.OPEN);
    assertThat(home.readText(both).server().requirePass()).contains("foo");
    assertThat(home.warnings(both))
        .singleElement()
        .asString()
        .startsWith("sentinel.conf:1: requirepass is overridden by the 'user default' line");
    assertThat(home.warnings("requirepass foo\nuser default on >foo &* +@all")).isEmpty();
    assertThat(home.warnings("requirepass foo\nuser default on >bar &* +@all")).hasSize(1);
  }

  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "default on #zz &* +@all | default': The password hash must be exactly 64 characters and"
            + " contain only lowercase hexadecimal characters",
        "alice on +nosuch | alice': Unknown command or category name in ACL",
        "alice on nonsense | alice': Syntax error",
        "alice on (+get ~a | alice': Unmatched parenthesis in acl selector starting at '(+get'.",
      })
  void rulesAreThoseOfRedis(String rules, String problem) {
    assertThat(home.problems("user " + rules))
        .containsExactly(
            "sentinel.conf:1: user must have valid ACL rules for the user '" + problem);
  }

  @Test
  void lockingOutAllUsersCausesAWarning() throws ConfigException {
    assertThat(home.warnings("user default off"))
        .containsExactly(
            "sentinel.conf:1: user lines leave no user who can log in: give one user 'on'"
                + " and a password or 'nopass'");
    assertThat(home.warnings("user default off\nuser alice on >x +@all")).isEmpty();
    assertThat(home.warnings("user alice off")).isEmpty();
  }

  @Test
  void userIsDefinedOnce() {
    assertThat(home.problems("user default on nopass &* +@all\nuser default on >a &* +@all"))
        .containsExactly("sentinel.conf:2: user must be given once for the user 'default'");
  }

  @Test
  void textShowsNoHash() throws ConfigException {
    assertThat(user("requirepass foo"))
        .hasToString("DefaultUser[needsNoPassword=false, passwords=1]");
  }
}
