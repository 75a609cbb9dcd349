package io.sentinelha.cli.init;

import static io.sentinelha.core.status.RemedyCommands.quote;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.resp.file.BoundedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What follows from the machines that a run takes out of the group. */
record Retirement(GroupPlan plan, GroupDirectory directory, List<Host> retired) {
  /** Longer than the supervisor's own timeout for a change of its members. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private static final Pattern SUPERVISORS = Pattern.compile("(?m)^(sentinels|supervisors) (.*)$");

  private record Removal(String subcommand, String address) {}

  /**
   * Removes the servers and supervisors that are down from the running group. One that works stays
   * until its replacement runs.
   *
   * @return the commands that remove the others
   */
  List<String> removeDead(boolean mayContact, Consumer<String> progress) {
    List<String> left = new ArrayList<>();
    for (Host host : retired) {
      int before = left.size();
      for (Removal removal :
          List.of(
              new Removal("remove-replica", host.withPort(GroupPlan.SERVER_PORT)),
              new Removal("remove-supervisor", host.withPort(GroupPlan.SUPERVISOR_PORT)))) {
        if (!mayContact || !removeIfDown(host, removal, progress)) {
          left.add(
              "sentinel %s %s %s"
                  .formatted(removal.subcommand, plan.name(), quote(removal.address)));
        }
      }
      if (left.size() > before) {
        left.add(before, stopCommand(host));
      }
    }
    return left;
  }

  /** The supervisors refuse to remove what still runs. */
  private String stopCommand(Host host) {
    return "ssh -t %s sudo systemctl disable --now %s-server sentinel-ha%s"
        .formatted(
            host,
            plan.isBundled() ? "sentinel-ha" : plan.server(),
            plan.proxy() ? " sentinel-ha-proxy" : "");
  }

  private boolean removeIfDown(Host host, Removal removal, Consumer<String> progress) {
    try {
      SupervisorClient supervisor = SupervisorClient.ofProfile(directory.profile());
      Poll poll = Poll.every(POLL_INTERVAL).atMost(timeToNotice(supervisor, host));
      if (!poll.until(() -> !answers(supervisor.group(plan.name()), removal.address))) {
        return false;
      }
      supervisor.request(TIMEOUT, List.of(removal.subcommand, plan.name(), removal.address));
      progress.accept("Removed " + removal.address + " from the group");
      return true;
    } catch (CommandFailedException e) {
      progress.accept("Could not remove " + removal.address + " yet: " + e.text());
      return false;
    }
  }

  /** A machine that has just died still counts as up at the supervisors. */
  private Duration timeToNotice(SupervisorClient supervisor, Host host) {
    try (Connection _ =
        supervisor.connectToDataNode(
            Endpoint.parse(host.withPort(GroupPlan.SERVER_PORT)).orElseThrow(), CONNECT_TIMEOUT)) {
      return Duration.ZERO;
    } catch (IOException e) {
      return CONNECT_TIMEOUT.plusMillis(
          Long.parseLong(supervisor.group(plan.name()).setting("down-after-milliseconds")));
    }
  }

  private static boolean answers(GroupStatus group, String address) {
    return group.nodes().stream()
            .anyMatch(node -> node.isAnswering() && node.address().equals(address))
        || group.supervisors().stream()
            .anyMatch(peer -> !peer.isDown() && peer.address().equals(address));
  }

  /**
   * The machines whose hooks or proxy could miss a running majority of the supervisors. Any that
   * they reach names the others.
   */
  List<Host> outdated(List<Host> machines) throws IOException {
    List<String> present = List.of(plan.supervisors().split(","));
    List<Host> outdated = new ArrayList<>();
    for (Host host : retired.isEmpty() ? List.<Host>of() : machines) {
      for (Path file : lists(host)) {
        Matcher line = SUPERVISORS.matcher(BoundedFiles.text(file));
        long known =
            line.find() ? Stream.of(line.group(2).split(",")).filter(present::contains).count() : 0;
        if (2 * known < present.size() && !outdated.contains(host)) {
          outdated.add(host);
        }
      }
    }
    return outdated;
  }

  /** Gives these machines the present supervisors. */
  void update(List<Host> machines) throws IOException {
    for (Host host : machines) {
      GroupWriter.updateScript(directory.machine(host));
      GroupWriter.listAsChanged(directory.machine(host), "supervisors");
      for (Path file : lists(host)) {
        GroupDirectory.write(
            file,
            SUPERVISORS.matcher(BoundedFiles.text(file)).replaceFirst("$1 " + plan.supervisors()));
      }
    }
  }

  private List<Path> lists(Host host) {
    return Stream.of(MachineFiles.PROXY_CONFIG, MachineFiles.HOOK_PROFILE)
        .map(directory.machine(host)::resolve)
        .filter(Files::exists)
        .toList();
  }
}
