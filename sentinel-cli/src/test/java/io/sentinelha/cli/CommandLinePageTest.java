package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

      [`sentinel`](#sentinel) lists all exit statuses. Below each other command, this page shows only
      those that have a more specific meaning there.
      """;

  /** These mean what the list under "sentinel" says. */
  private static final Map<String, String> COMMON_STATUSES =
      Map.of(
          "0", "success",
          "1", "failed or rejected; the reason is on standard error",
          "2", "invalid command line",
          "3", "no master with that name is monitored",
          "4", "the supervisor cannot be reached",
          "7", "authentication failed, or the user lacks a permission");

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
    if (spec.parent() != null) {
      hideCommonStatuses(spec);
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

  private static void hideCommonStatuses(CommandSpec spec) {
    Map<String, String> own = new LinkedHashMap<>(spec.usageMessage().exitCodeList());
    own.entrySet().removeAll(COMMON_STATUSES.entrySet());
    spec.usageMessage().exitCodeList(own);
    if (own.isEmpty()) {
      spec.usageMessage().exitCodeListHeading("");
    }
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
