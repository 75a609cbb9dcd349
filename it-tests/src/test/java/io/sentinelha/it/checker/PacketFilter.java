package io.sentinelha.it.checker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Partitions between the processes of a group, as iptables rules in their namespaces. Packets are
 * dropped at the receiver, so the sender gets no error. Partitions add up until {@link #clear}.
 */
final class PacketFilter {

  private final Map<String, Set<String>> rulesByNamespace = new LinkedHashMap<>();

  /** Drops all packets between two sides. */
  void partition(Collection<GroupProcess> one, Collection<GroupProcess> other)
      throws IOException, InterruptedException {
    addRules(one, other, false);
    addRules(other, one, false);
    install();
  }

  /** Drops all packets in one direction, TCP acknowledgements included. */
  void dropPackets(Collection<GroupProcess> from, Collection<GroupProcess> to)
      throws IOException, InterruptedException {
    addRules(from, to, false);
    install();
  }

  /** Blocks the connections that one side opens. Those that the other side opens keep working. */
  void blockConnections(Collection<GroupProcess> from, Collection<GroupProcess> to)
      throws IOException, InterruptedException {
    addRules(from, to, true);
    install();
  }

  void clear() throws IOException, InterruptedException {
    rulesByNamespace.values().forEach(Set::clear);
    install();
    rulesByNamespace.clear();
  }

  private void addRules(
      Collection<GroupProcess> from, Collection<GroupProcess> to, boolean listeningPortOnly) {
    for (GroupProcess receiver : to) {
      String match = listeningPortOnly ? " -p tcp --dport " + receiver.port() : "";
      for (GroupProcess sender : from) {
        rulesByNamespace
            .computeIfAbsent(receiver.namespace(), _ -> new LinkedHashSet<>())
            .add("-A INPUT -i eth0 -s " + sender.address() + match + " -j DROP\n");
      }
    }
  }

  /**
   * Updates all namespaces in parallel: a fault that is aimed at an event must follow it closely.
   */
  private void install() throws IOException, InterruptedException {
    List<Process> commands = new ArrayList<>();
    for (Map.Entry<String, Set<String>> entry : rulesByNamespace.entrySet()) {
      Process command =
          new ProcessBuilder("ip", "netns", "exec", entry.getKey(), "iptables-restore", "--wait")
              .redirectErrorStream(true)
              .start();
      try (OutputStream in = command.getOutputStream()) {
        in.write(("*filter\n" + String.join("", entry.getValue()) + "COMMIT\n").getBytes(UTF_8));
      }
      commands.add(command);
    }
    for (Process command : commands) {
      String output = new String(command.getInputStream().readAllBytes(), UTF_8);
      if (command.waitFor() != 0) {
        throw new IOException("iptables-restore failed: " + output.strip());
      }
    }
  }
}
