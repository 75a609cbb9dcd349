package io.sentinelha.cli.control;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The {@code discovery} command: turns a supervisor's automatic cluster discovery on or off. */
@Command(
    name = "discovery",
    mixinStandardHelpOptions = true,
    description = {"Turns automatic cluster discovery on or off. Leaving a cluster turns it off."},
    commandListHeading = "%nCommands:%n",
    subcommands = {
      DiscoveryCommand.Enable.class,
      DiscoveryCommand.Disable.class,
      CommandLine.HelpCommand.class
    })
public final class DiscoveryCommand {

  @Command(name = "enable", description = "Lets the supervisor discover and join a cluster.")
  static final class Enable extends ClusterCommand.Change {

    @Override
    public Integer call() {
      return send("Discovery is enabled.", "DISCOVERY", "ENABLE");
    }
  }

  @Command(
      name = "disable",
      description = "Stops the supervisor from joining a cluster automatically.")
  static final class Disable extends ClusterCommand.Change {

    @Override
    public Integer call() {
      return send("Discovery is disabled.", "DISCOVERY", "DISABLE");
    }
  }
}
