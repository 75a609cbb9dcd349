package io.sentinelha.cli.control;

import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.cli.base.Durations;
import io.sentinelha.cli.base.EscapingWriter;
import io.sentinelha.cli.base.ResultPrinter;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code prestop} command: switches over every master on a data node that is about to stop. */
@Command(
    name = "prestop",
    description = {
      "Switches over before a data node stops, so that no write is lost and clients"
          + " need not wait for a failover. Use it in a container's stop hook or before a"
          + " package upgrade.",
      "",
      "If the node is a monitored master, a replica takes over. If it is a replica,"
          + " nothing happens."
    },
    exitCodeList = {
      "0:the node can be stopped",
      "1:the switchover failed and the node is still a master; see standard error",
    },
    footer = {
      "  sentinel prestop --node 10.0.0.5:6379 -h 10.0.0.11 && systemctl restart redis-server"
    })
public final class PrestopCommand extends ClientCommand {

  @Option(
      names = "--node",
      paramLabel = "HOST:PORT",
      required = true,
      description = "The node's address as shown by 'sentinel masters', or a host name for it.")
  private String node = "";

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = Durations.Timeout.class,
      description =
          "Timeout of each switchover, in milliseconds or as in 5s (default: ${DEFAULT-VALUE}).")
  private long timeout = 10_000;

  @Override
  public Integer call() {
    PrintWriter text =
        new EscapingWriter(target.wantsJson() ? new PrintWriter(Writer.nullWriter()) : out());
    Predicate<Map<String, String>> isTheNode = isTheNode();
    List<String> led =
        target.request("MASTERS").maps().stream()
            .filter(isTheNode)
            .map(master -> master.getOrDefault("name", ""))
            .toList();
    for (String name : led) {
      SwitchoverCommand.send(target, List.of("SWITCHOVER", name), timeout);
      text.println(name + " has a new master.");
    }
    if (led.isEmpty()) {
      text.println(node + " is not a master; nothing to do.");
    }
    if (target.wantsJson()) {
      ResultPrinter.json(out(), "Prestop", Map.of("node", node, "switched", led));
    }
    return 0;
  }

  /** Fails on a malformed or unresolvable address, rather than report that it is not a master. */
  private Predicate<Map<String, String>> isTheNode() {
    int colon = node.lastIndexOf(':');
    if (colon < 1 || !node.substring(colon + 1).matches("[1-9][0-9]{0,4}")) {
      throw usageError("--node must be HOST:PORT: got '" + node + "'");
    }
    String host = node.substring(0, colon).replace("[", "").replace("]", "");
    return master ->
        node.substring(colon + 1).equals(master.get("port"))
            && isSameHost(host, master.getOrDefault("ip", ""));
  }

  private static boolean isSameHost(String named, String host) {
    try {
      return named.equals(host)
          || !Collections.disjoint(List.of(InetAddress.getAllByName(named)), addresses(host));
    } catch (UnknownHostException e) {
      throw new CommandFailedException(
          "cannot resolve " + named + "; use the address that 'sentinel masters' shows");
    }
  }

  private static List<InetAddress> addresses(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of(); // Another group's master, whose name does not resolve here.
    }
  }
}
