package io.sentinelha.cli;

import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.sentinel.api.sync.RedisSentinelCommands;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What a data node has to do before it stops. */
@Command(
    name = "prestop",
    description = {
      "Hands over what a data node leads before it is stopped, so that no write is lost and none"
          + " waits for a failover: for the stop hook of a container or a package upgrade.",
      "",
      "If the node is the master of something that the supervisor watches, another one takes its place"
          + " by a switchover. If it is a replica, there is nothing to do."
    },
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:the node can be stopped",
      "1:it still leads, because there was no switchover; the reason is on standard error",
      "2:wrong usage of the command line",
      "4:no supervisor answers at that address",
      "7:the supervisor wants a password, or another one"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  sentinel prestop --node 10.0.0.5:6379 -h 10.0.0.11 && systemctl restart redis-server"
    })
final class PrestopCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private QueryCommands.Target target = new QueryCommands.Target();

  @Option(
      names = "--node",
      paramLabel = "HOST:PORT",
      required = true,
      description = "The node, as 'sentinel masters' shows it.")
  private String node = "";

  @Option(
      names = "--timeout",
      paramLabel = "MILLIS",
      description = "How long a switchover may take (${DEFAULT-VALUE}).")
  private long timeout = 10_000;

  @Override
  public Integer call() {
    PrintWriter out = new VisibleWriter(spec.commandLine().getOut());
    List<String> led =
        target.ask(RedisSentinelCommands::masters).stream()
            .filter(master -> node.equals(master.get("ip") + ":" + master.get("port")))
            .map(master -> master.getOrDefault("name", ""))
            .toList();
    for (String name : led) {
      SwitchoverCommand.give(
          target,
          new CommandArgs<>(StringCodec.UTF8)
              .add("SWITCHOVER")
              .add(name)
              .add("TIMEOUT")
              .add(timeout),
          timeout);
      out.println(name + " has another master now.");
    }
    if (led.isEmpty()) {
      out.println(node + " leads nothing.");
    }
    return 0;
  }
}
