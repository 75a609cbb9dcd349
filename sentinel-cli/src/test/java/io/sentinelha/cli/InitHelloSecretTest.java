package io.sentinelha.cli;

import static io.sentinelha.cli.InitDirectory.HOSTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsLinux;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All machines of a directory always have the same hello secrets. No run here contacts a host. */
@NeedsLinux
final class InitHelloSecretTest {

  private static final String TRUST = "--replace-hello-secret trust";
  private static final String SWITCH = "--replace-hello-secret switch";
  private static final String FINISH = "--replace-hello-secret finish";
  private static final String ADD_MACHINE = "--hosts d.test --master-host a.test";

  @TempDir private Path directory;

  private static List<String> lines(InitDirectory group, String host) throws IOException {
    return group.read(host + "/sentinel.conf").lines().filter(l -> l.contains("hello-")).toList();
  }

  private static void assertLines(InitDirectory group, String... expected) throws IOException {
    for (String host : HOSTS) {
      assertThat(lines(group, host)).containsExactly(expected);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.2.0", "1.3.0"})
  void aReleasedDirectoryGetsASecretOnlyOnRequest(String release) throws IOException {
    InitDirectory group = InitDirectory.ofRelease(release, directory.resolve("group"));
    group.delete("c.test/install.sh");

    assertThat(group.succeed("--renew " + ADD_MACHINE).out()).contains(TRUST);
    assertLines(group);
    assertThat(lines(group, "d.test")).isEmpty();
    group.assertRefused(SWITCH, TRUST);
    group.assertRefused(FINISH, TRUST);

    assertThat(group.succeedTwice(TRUST).out()).contains(FINISH).doesNotContain("CONFIG SET");
    String line = "sentinel hello-secret " + group.read("secrets/next-hello-secret").strip();
    assertLines(group, line, "sentinel hello-auth optional");
    assertThat(group.read("a.test/install.sh")).contains("update_hello_secret", "is_master=true");
    group.succeed(SWITCH);
    assertLines(group, line, "sentinel hello-auth optional");

    group.succeedTwice(FINISH);
    assertLines(group, line);
  }

  @Test
  void aNewGroupHasASecretThatChangesInThreeSteps() throws IOException {
    InitDirectory group = new InitDirectory(directory.resolve("group"));
    String printed = group.succeed("--hosts a.test,b.test,c.test --no-tls").out();
    String old = group.read("secrets/hello-secret").strip();
    assertLines(group, "sentinel hello-secret " + old);

    printed += group.succeedTwice(TRUST).out();
    String next = group.read("secrets/next-hello-secret").strip();
    assertLines(group, "sentinel hello-secret " + old + " " + next);
    group.assertRefused(FINISH, SWITCH);

    printed += group.succeedTwice(SWITCH).out();
    assertLines(group, "sentinel hello-secret " + next + " " + old);
    group.assertRefused(TRUST, FINISH);
    assertThat(group.succeed(ADD_MACHINE).err()).contains(FINISH);
    assertThat(lines(group, "d.test")).isEqualTo(lines(group, "a.test"));

    printed += group.succeedTwice(FINISH).out();
    assertLines(group, "sentinel hello-secret " + next);
    assertThat(group.files().values()).noneMatch(text -> text.contains(old));
    assertThat(printed).doesNotContain(old, next);
  }
}
