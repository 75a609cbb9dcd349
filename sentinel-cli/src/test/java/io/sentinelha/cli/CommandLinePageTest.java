package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the command-line reference from the help texts, and fails if the page is stale. */
final class CommandLinePageTest {

  private static final Path PAGE = Path.of("..", "docs", "cli.md");
  private static final int WIDTH = 110;

  private static final String INTRODUCTION =
      """
      # Command line

      <!-- Generated from the help texts by "make docs". Do not edit. -->

      `sentinel COMMAND --help` prints the same text. The commands that connect to a supervisor share
      the connection options, which are listed only under [`sentinel status`](#sentinel-status).
      """;

  @Test
  void pageMatchesTheHelpTexts() throws IOException {
    StringBuilder expected = new StringBuilder(INTRODUCTION);
    append(Main.allCommands(), expected);
    if (Boolean.getBoolean("docs.update")) {
      Files.writeString(PAGE, expected);
    }

    assertThat(Files.readString(PAGE))
        .as("docs/cli.md is out of date; run 'make docs'")
        .isEqualTo(expected.toString());
  }

  private static void append(CommandLine command, StringBuilder page) {
    CommandSpec spec = command.getCommandSpec();
    if (!spec.qualifiedName().equals("sentinel status")) {
      hideConnectionOptions(spec);
    }
    spec.usageMessage().autoWidth(false).width(WIDTH);
    String help =
        command
            .getUsageMessage(CommandLine.Help.Ansi.OFF)
            .lines()
            .map(String::stripTrailing)
            .dropWhile(String::isEmpty)
            .collect(Collectors.joining("\n"));
    page.append("\n## " + spec.qualifiedName() + "\n\n```\n" + help + "\n```\n");
    command.getSubcommands().values().stream()
        .filter(subcommand -> !subcommand.getCommandSpec().helpCommand())
        .forEach(subcommand -> append(subcommand, page));
  }

  private static void hideConnectionOptions(CommandSpec spec) {
    if (spec.findOption("--cacert") == null) {
      return;
    }
    for (String name :
        List.of(
            "--host",
            "--port",
            "--profile",
            "--user",
            "--pass",
            "--tls",
            "--cacert",
            "--cert",
            "--key")) {
      OptionSpec option = spec.findOption(name);
      if (option != null) {
        spec.remove(option);
      }
    }
  }
}
