package io.sentinelha.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Waits;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Remedies that the real launcher prints on a workstation, for groups on another machine. */
@SharesCores
final class RemoteRemedyTest {

  @TempDir private Path directory;
  @RegisterExtension final Resources resources = new Resources();
  private final NamespaceNetwork network = new NamespaceNetwork();

  @Test
  void aCommandWorksWhereItIsPrintedOrNamesItsMachine() throws IOException {
    resources.<AutoCloseable>add(network::remove);
    network.open();
    NamespaceNetwork.Host machine = network.addHost();
    NamespaceNetwork.Host workstation = network.addHost();
    String monitors =
        startGroup(machine, "reachable", machine.inside(), 7000)
            + startGroup(machine, "loopback", "127.0.0.1", 7002);
    // It announces an address that is of no use on the workstation.
    Path file =
        Files.writeString(
            directory.resolve("sentinel.conf"),
            "protected-mode no\nsentinel announce-ip 127.0.0.1\n"
                + monitors
                + "sentinel zone-policy reachable prefer\n");
    resources.add(
        network.start(
            machine, List.of(Product.launcher(), file.toString()), directory, "supervisor", 26379));
    Waits.until(
        "both findings", () -> status(machine).split("\"priorities-zero\"", -1).length == 3);

    String report = type(workstation, "sentinel doctor -h " + machine.inside() + " || true");

    type(workstation, command(report, "to do: (redis-cli .* 7001 .*)"));
    type(workstation, command(report, "(sentinel set .*:7000=ZONE.*)").replace("ZONE", "a"));
    type(
        machine,
        command(
            report,
            "on the machine of supervisor " + machine.inside() + ".*: (redis-cli .* 7003 .*)"));
    Waits.until(
        "their end",
        () -> !Pattern.compile("priorities-zero|:7000=ZONE").matcher(status(machine)).find());
  }

  /** Starts a master with a replica of priority 0, and returns the supervisor's line. */
  private String startGroup(NamespaceNetwork.Host machine, String name, String host, int port)
      throws IOException {
    String server =
        "redis-server --protected-mode no --repl-diskless-sync-delay 0 --replica-priority 0 --port ";
    for (int own : List.of(port, port + 1)) {
      String line = server + own + (own == port ? "" : " --replicaof " + host + " " + port);
      resources.add(
          network.start(
              machine, List.of(line.split(" ")), directory.resolve("" + own), "server", own));
    }
    return "sentinel monitor %s %s %d 1\n".formatted(name, host, port);
  }

  private static String status(NamespaceNetwork.Host machine) throws IOException {
    try (RespClient client = new RespClient(machine.outside(), 26379, Waits.WAIT_MILLIS)) {
      return RespClient.text(client.call("SENTINEL", "STATUS"));
    }
  }

  private static String command(String report, String pattern) {
    Matcher found = Pattern.compile(pattern).matcher(report);
    assertThat(found.find()).as("%s in%n%s", pattern, report).isTrue();
    return found.group(1);
  }

  private String type(NamespaceNetwork.Host host, String line) throws IOException {
    return CheckedCommand.run(
        directory,
        "ip",
        "netns",
        "exec",
        host.namespace(),
        "sh",
        "-c",
        "unset COLUMNS; sentinel() { \"$0\" \"$@\"; }; " + line,
        Product.launcher());
  }
}
