package io.sentinelha.cli.control;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.cli.client.Instance;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.client.SupervisorAddresses;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.cli.client.SupervisorReply;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextValidator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code monitor} command: sends SENTINEL MONITOR to one supervisor or to all of them. */
@Command(
    name = "monitor",
    description = {
      "Starts monitoring a master, and saves that.",
      "",
      "In a supervisor cluster the change reaches all members. Otherwise each supervisor must be"
          + " told, so you usually want --all. Repeating the command only applies the settings again,"
          + " also after a failover: the address may be that of any node of the group."
    },
    footer = {
      "  sentinel monitor --all orders 10.0.0.5:6379 2 -h 10.0.0.11,10.0.0.12,10.0.0.13",
      "  sentinel monitor orders 10.0.0.5 6379 2 down-after-milliseconds 5s",
      "  sentinel monitor orders db-0.example.com:6379 2 --settings orders.conf --wait 5m"
    })
public final class MonitorCommand extends ClientCommand {

  private static final Duration RETRY = Duration.ofSeconds(1);

  @Mixin private MasterName.Leading master = new MasterName.Leading();

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "HOST:PORT QUORUM [SETTING VALUE...]",
      hideParamSyntax = true,
      description = "The master's address, the quorum, and settings as for 'sentinel set'.")
  private List<String> arguments = new ArrayList<>();

  @Option(
      names = "--all",
      description =
          "Apply to every supervisor given with -h, and to the peers of the other masters.")
  private boolean all;

  @Option(
      names = "--yes",
      description =
          "Do not ask before setting a quorum that cannot be reached, or monitoring a replica's master.")
  private boolean yes;

  @Option(
      names = "--settings",
      paramLabel = "FILE",
      description =
          "Read more settings from FILE, or from standard input for '-': one SETTING VALUE on each"
              + " line. This keeps auth-pass out of the process list.")
  private Optional<String> settingsFile = Optional.empty();

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      converter = Durations.Wait.class,
      description =
          "Keep trying for this long while no supervisor answers, their cluster has no majority,"
              + " the host name does not resolve, or the master refuses a changed password.")
  private int waitMillis;

  private boolean isQuorumConfirmed;
  private boolean isMasterConfirmed;

  @Override
  public Integer call() {
    String name = master.get();
    List<String> given = new ArrayList<>(master.following(arguments));
    Endpoint address = takeAddress(given);
    if (given.isEmpty()) {
      throw usageError("Missing QUORUM after the master's address");
    }
    long quorum = SettingArguments.quorum(given.remove(0), this::usageError);
    List<String> pairs =
        new ArrayList<>(
            settingsFile.map(file -> SettingsFile.read(file, this::warn)).orElse(List.of()));
    pairs.addAll(given);
    Registration wanted =
        new Registration(name, address, quorum, SettingArguments.parse(pairs, this::usageError));
    wanted.settings().requireValid();
    Poll poll = Poll.every(RETRY).atMost(Duration.ofMillis(waitMillis));
    Progress progress = new Progress(err());
    while (true) {
      try {
        register(wanted).report(output(), "MonitorList", "repeat it for those that are down");
        return 0;
      } catch (CommandFailedException e) {
        if (poll.isOver() || !Registration.isTemporary(e)) {
          throw e;
        }
        progress.waiting(e.text());
        poll.pause();
      }
    }
  }

  private SupervisorResults register(Registration wanted) {
    List<SupervisorClient> supervisors = supervisors();
    if (!isQuorumConfirmed) {
      long quorum = wanted.settings().quorum().orElse(wanted.quorum());
      QuorumWarning.confirm(quorum, countRunning(supervisors), yes, err());
      isQuorumConfirmed = true;
    }
    List<SupervisorClient> changed = all ? supervisors : List.of(target);
    Registration current =
        wanted.atCurrentMaster(changed, top -> confirmMaster(wanted.node(), top));
    SupervisorResults results = SupervisorResults.apply(target, changed, current::applyTo);
    if (!current.node().equals(wanted.node())) {
      err()
          .println(
              TextValidator.visible("The master of " + wanted.node() + " is " + current.node()));
      err().flush();
    }
    return results;
  }

  /** The node may belong to that master's group, or be a new master that copies its data. */
  private void confirmMaster(Endpoint node, Endpoint top) {
    if (isMasterConfirmed) {
      return;
    }
    warn(
        ("%s replicates from %s, so the supervisors will manage that server and keep %1$s its"
                + " replica. If %1$s is to become a separate master, monitor it only after"
                + " REPLICAOF NO ONE")
            .formatted(node, top));
    Consent.SCRIPTS_PROCEED.require("", yes);
    isMasterConfirmed = true;
  }

  /** Those that the operator named, the one that answers first, and the peers of all masters. */
  private List<SupervisorClient> supervisors() {
    Map<String, SupervisorClient> found = new LinkedHashMap<>();
    // One connection, because there may be hundreds of masters.
    try (SupervisorConnection session = target.open()) {
      target.named().forEach(named -> found.put(named.address(), named));
      for (Instance other : session.request(List.of("MASTERS")).instances()) {
        for (Instance peer : peers(session, other.name())) {
          found.putIfAbsent(peer.address().toString(), target.at(peer.address()));
        }
      }
    }
    return List.copyOf(found.values());
  }

  private static List<Instance> peers(SupervisorConnection session, String master) {
    try {
      return session.request(List.of("SENTINELS", master)).instances();
    } catch (CommandFailedException e) {
      if (e.status() != CommandFailedException.NO_SUCH_MASTER) {
        throw e;
      }
      return List.of(); // Its owner has just removed it.
    }
  }

  /** Also accepts HOST PORT, as in sentinel.conf. */
  private Endpoint takeAddress(List<String> given) {
    Optional<Endpoint> address =
        given.isEmpty() ? Optional.empty() : SupervisorAddresses.parse(given.remove(0));
    if (address.isPresent() && address.get().port() == 0 && !given.isEmpty()) {
      address = SupervisorAddresses.parse("[" + address.get().host() + "]:" + given.remove(0));
    }
    return address
        .filter(Endpoint::isReachable)
        .orElseThrow(
            () -> usageError("the master's name must be followed by HOST:PORT and QUORUM"));
  }

  /** Counts by ID, because one supervisor can have several addresses. */
  private long countRunning(List<SupervisorClient> supervisors) {
    long running =
        supervisors.stream()
            .flatMap(supervisor -> optionalRequest(supervisor, "MYID").stream())
            .map(SupervisorReply::text)
            .distinct()
            .count();
    Object members =
        optionalRequest(target, "CLUSTER", "STATUS")
            .map(reply -> SupervisorReply.pairs(reply.items()).get("running_nodes"))
            .orElse(List.of());
    return Math.max(Math.max(1, running), members instanceof List<?> list ? list.size() : 0);
  }

  private static Optional<SupervisorReply> optionalRequest(
      SupervisorClient supervisor, String... request) {
    try {
      return Optional.of(supervisor.request(request));
    } catch (CommandFailedException e) {
      return Optional.empty();
    }
  }
}
