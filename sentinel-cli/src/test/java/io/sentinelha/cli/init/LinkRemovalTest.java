package io.sentinelha.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class LinkRemovalTest {

  @TempDir private Path root;

  @BeforeEach
  void writeGroup() {
    init("--hosts a1,a2,a3 --no-tls --source old:6379");
  }

  private void init(String options) {
    List<String> words = new ArrayList<>(List.of(options.split(" ")));
    words.add(root.resolve("a").toString());
    CommandLine command =
        new CommandLine(new InitCommand()).setOut(new PrintWriter(new StringWriter()));
    assertThat(command.execute(words.toArray(String[]::new))).isZero();
  }

  @Test
  void theDirectoryOfAnotherGroupWithTheSameNameIsRefused() {
    assertThatThrownBy(() -> new LinkRemoval(root.resolve("a"), "mymaster", List.of("b1", "b2")))
        .hasMessageContaining("another group");
  }

  @Test
  void aLaterLinkReturnsToTheSupervisorsFile() throws Exception {
    new LinkRemoval(root.resolve("a"), "mymaster", List.of("127.0.0.1", "a2")).removeFiles();
    Path machine = root.resolve("a/a1");
    for (String name : List.of("sentinel.conf", "proxy.conf")) {
      Files.copy(machine.resolve(name), root.resolve(name));
    }
    assertThat(root.resolve("sentinel.conf")).content().doesNotContain("standby-link");
    init("--master-host a1 --source other:6379");

    // The rest of the script needs root.
    String script =
        """
        eval "$(sed -n '/^put_link.*{$/,/^}/p' install.sh)"
        put() { :; }
        etc=../..
        put_link
        put_link
        """;
    Process shell =
        new ProcessBuilder("sh", "-euc", script)
            .directory(machine.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEmpty();
    assertThat(shell.waitFor()).isZero();
    assertThat(root.resolve("sentinel.conf"))
        .content()
        .containsOnlyOnce("\nsentinel standby-link mymaster 127.0.0.1:7380\n");
    assertThat(root.resolve("proxy.conf")).content().containsOnlyOnce("include link.conf");
  }
}
