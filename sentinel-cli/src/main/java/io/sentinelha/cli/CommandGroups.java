package io.sentinelha.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;

/** Lists the commands in {@code sentinel --help} by task, each with its first sentence. */
final class CommandGroups {

  private record Group(String heading, String names) {}

  private static final List<Group> GROUPS =
      List.of(
          new Group("Try and set up", "demo init migrate check-config show-config"),
          new Group("Run a process", "run proxy server"),
          new Group("Check a group", "status doctor what-if ckquorum wait events"),
          new Group("Look up", "master-addr masters replicas sentinels"),
          new Group("Review failovers", "history explain replay"),
          new Group("Move the master", "switchover failover prestop hook pause resume standby"),
          new Group(
              "Change the supervisors",
              "monitor set remove remove-replica remove-supervisor reset cluster discovery"),
          new Group(
              "Manage the data nodes",
              "set-server set-user add-operator remove-user change-password copy-config backup restore call"));

  private static final int INDENT = 2;

  private CommandGroups() {}

  static String render(Help help) {
    Map<String, Help> rest = new LinkedHashMap<>(help.subcommands());
    int nameWidth = rest.keySet().stream().mapToInt(String::length).max().orElse(0) + INDENT;
    // One block under the usual heading, which is where scripts look for the names.
    StringBuilder text = new StringBuilder(String.format("%nCommands:%n"));
    for (Group group : GROUPS) {
      text.append(
          section(help, group.heading(), List.of(group.names().split(" ")), rest, nameWidth));
    }
    return text + section(help, "Other", List.copyOf(rest.keySet()), rest, nameWidth);
  }

  /** Takes the listed commands out of {@code rest}. */
  private static String section(
      Help help, String heading, List<String> names, Map<String, Help> rest, int nameWidth) {
    int width = help.commandSpec().usageMessage().width();
    TextTable table =
        TextTable.forColumns(
            help.colorScheme(),
            new Column(nameWidth, INDENT, Column.Overflow.SPAN),
            new Column(width - nameWidth, INDENT, Column.Overflow.WRAP));
    for (String name : names) {
      Help command = rest.remove(name);
      if (command != null) {
        table.addRowValues(name, summary(command));
      }
    }
    return table.rowCount() == 0 ? "" : String.format(" %s:%n%s", heading, table);
  }

  private static String summary(Help command) {
    var usage = command.commandSpec().usageMessage();
    String[] lines = usage.header().length > 0 ? usage.header() : usage.description();
    return lines[0].split("[.:]( |$)", 2)[0];
  }
}
