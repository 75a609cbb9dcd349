package io.sentinelha.cli.order;

import io.sentinelha.cli.base.ClientCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The {@code discovery} command: turns a supervisor's automatic cluster discovery on or off. */
@Command(
    name = "discovery",
    mixinStandardHelpOptions = true,
    description = {
      "Lets a supervisor look for others, or not. One that has left its cluster does not until it is"
          + " told to."
    },
    commandListHeading = "%nCommands:%n",
    subcommands = {
      DiscoveryCommand.Enable.class,
      DiscoveryCommand.Disable.class,
      CommandLine.HelpCommand.class
    })
public final class DiscoveryCommand implements Runnable {

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new CommandLine.ParameterException(spec.commandLine(), "Missing required subcommand");
  }

  @Command(name = "enable", description = "It looks for others from now on.")
  static final class Enable extends ClientCommand {

    @Override
    public Integer call() {
      return ClusterCommand.order(target, out(), "It looks for others.", "DISCOVERY", "ENABLE");
    }
  }

  @Command(name = "disable", description = "It joins no cluster by itself.")
  static final class Disable extends ClientCommand {

    @Override
    public Integer call() {
      return ClusterCommand.order(
          target, out(), "It does not look for others any more.", "DISCOVERY", "DISABLE");
    }
  }
}
