package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.FindingJson;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;

/**
 * Makes the commands in remedies connect as the running command did. A supervisor knows only the
 * address that it announces, and not the operator's user or certificates.
 */
public final class RemedyConnection {

  private static final List<String> REPEATED =
      List.of("--user", "--tls", "--cacert", "--cert", "--key");

  private final ConnectionOptions target;

  /** The user and TLS options that were given; never the password. */
  private final String options;

  private RemedyConnection(ConnectionOptions target, String options) {
    this.target = target;
    this.options = options;
  }

  /** The command must be a {@link ClientCommand}. */
  public static RemedyConnection of(CommandSpec command) {
    return new RemedyConnection(
        ((ClientCommand) command.userObject()).connectionOptions, given(command));
  }

  private static String given(CommandSpec command) {
    StringBuilder options = new StringBuilder();
    for (String name : REPEATED) {
      OptionSpec given = command.commandLine().getParseResult().matchedOption(name);
      if (given != null) {
        options.append(' ').append(name);
        if (given.arity().max() > 0) {
          options.append(' ').append(RemedyCommands.quote(given.stringValues().get(0)));
        }
      }
    }
    return options.toString();
  }

  /** The options that reach the supervisor at HOST:PORT. */
  public String to(String address) {
    return Endpoint.parse(address)
            .map(at -> RemedyCommands.connection(at, false) + target.destination().optionFor(at))
            .orElse("")
        + options;
  }

  /**
   * Reads the remedy of a finding, and gives its commands this connection. If they cannot be run on
   * this machine, it names the one that is meant.
   *
   * @param address where the supervisor was reached
   */
  public Remedy remedy(JsonNode finding, String address) {
    Remedy remedy =
        FindingJson.remedy(finding)
            .map(steps -> steps.connectedBy(to(address)))
            .orElseGet(() -> Remedy.of(finding.path("remedy").asString("")));
    if (remedy.commands().stream().noneMatch(command -> needsMachineOf(address, command))) {
      return remedy;
    }
    // A script would run the command on this machine.
    boolean runsHere =
        remedy.solution().stream()
            .flatMap(step -> step.commands().stream())
            .noneMatch(command -> needsMachineOf(address, command));
    return (runsHere ? remedy : remedy.manual())
        .after("on the machine of supervisor " + address + ", whose loopback address is meant: ");
  }

  /** Whether a command of that supervisor would reach a wrong node from here. */
  private static boolean needsMachineOf(String supervisor, ShellCommand command) {
    return command
        .node()
        .filter(node -> HostAddresses.isRemoteLoopback(node, supervisor))
        .isPresent();
  }
}
