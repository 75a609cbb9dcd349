package io.sentinelha.cli.control;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.RemedyConnection;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.RemedyCommands;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code failover} command: forces a failover on one supervisor, without an election. */
@Command(
    name = "failover",
    description = {
      "Promotes a replica now, which in an outage can lose writes.",
      "",
      "Use this when the master is down and automatic failover does not happen. Writes"
          + " that no replica received are lost; for a healthy master use 'sentinel"
          + " switchover'. Asks for confirmation on a terminal. The other supervisors need not agree"
          + " that the master is down, but a lossless group needs the votes of a majority.",
      "",
      "If nothing shows which node has the last writes, the command lists the copies, and needs"
          + " --keep. That option also settles a node that is left alone. It prints which copy"
          + " stays and which are erased, and needs --yes in a script."
    },
    exitCodeList = {
      ClientCommand.NO_SUCH_MASTER,
      "6:the old master is running but rejects the supervisors, and so remains a master",
      "8:with --keep, that node is the master, but another has not become its replica"
    },
    footer = {
      "  sentinel failover mymaster --yes",
      "  sentinel failover mymaster --keep 10.0.0.6:6379"
    })
public final class FailoverCommand extends ClientCommand {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** A replica may first catch up for five seconds, during which no flag shows the failover. */
  private static final Duration CATCH_UP = Duration.ofSeconds(6);

  @Mixin private MasterName.Required master = new MasterName.Required();

  @Option(
      names = "--keep",
      paramLabel = "HOST:PORT",
      description =
          "Make this node the master, whatever its role, data or priority, and erase every write"
              + " that it lacks. It may be the present master.")
  private Optional<String> keep = Optional.empty();

  @Option(names = "--dry-run", description = "Print the plan, and change nothing.")
  private boolean isDryRun;

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Override
  public Integer call() {
    String name = master.get();
    Optional<NodeName> node = keep.map(this::nodeName);
    ManualMasterChange change = new ManualMasterChange(target, name, output());
    if (node.isPresent()) {
      keep(name, node.get(), change);
    } else {
      promoteBest(name, change);
    }
    return 0;
  }

  private NodeName nodeName(String text) {
    return NodeName.parse(text)
        .orElseThrow(() -> usageError("--keep must be HOST:PORT: got '" + text + "'"));
  }

  private void promoteBest(String name, ManualMasterChange change) {
    status(name).ifPresent(this::requireOrderedCopies);
    change.printPlan(
        "The best replica takes over. In an outage, it may lack writes",
        "what-if, without this command");
    if (isDryRun) {
      endDryRun(name, Map.of());
      return;
    }
    Consent.SCRIPTS_PROCEED.require("", yes);
    change.requireSameMaster();
    change.execute(
        "Failover",
        () -> {
          target.request("FAILOVER", name);
          awaitEnd(name, change);
        });
    verifyOldMaster(change);
  }

  private static void verifyOldMaster(ManualMasterChange change) {
    if (change.hasMoved() && change.oldMasterRejectsSupervisors()) {
      change.verify();
    }
  }

  /** Empty for Redis Sentinel, which has no such subcommand. */
  private Optional<GroupStatus> status(String name) {
    try {
      return Optional.of(
          target.status(SupervisorClient.FORECAST_TIMEOUT, Optional.of(name)).onlyGroup());
    } catch (CommandFailedException e) {
      if (e.status() != CommandFailedException.FAILED) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private void requireOrderedCopies(GroupStatus group) {
    if (group.unorderedCopies().isEmpty()) {
      return;
    }
    StringBuilder text =
        new StringBuilder(
            "nothing was changed, because nothing shows which copy has the last writes. Compare"
                + " their data with 'sentinel call', and name the one to keep; the others are erased:");
    for (GroupStatus.Node node : group.nodes()) {
      if (group.unorderedCopies().contains(node.address())) {
        text.append(
            "\n  sentinel failover %s --keep %s %s  # %s"
                .formatted(
                    RemedyCommands.quote(RemedyCommands.nameArgument(group.name())),
                    RemedyCommands.quote(node.address()),
                    RemedyConnection.of(spec).to(target.address()),
                    KeepPlan.data(node)));
      }
    }
    throw new CommandFailedException(text.toString());
  }

  private void keep(String name, NodeName node, ManualMasterChange change) {
    KeepPlan plan = plan(name, node);
    if (!output().isJson()) {
      output().text().println(name + " keeps the data of " + plan.kept().address() + ":");
      plan.lines().forEach(output().text()::println);
    }
    if (isDryRun) {
      endDryRun(name, plan.json());
      return;
    }
    Consent.SCRIPTS_NEED_YES.require(plan.consequence(), yes);
    KeepingFailover failover = new KeepingFailover(target, name, plan);
    change.execute(
        "Failover",
        plan.json(),
        () -> {
          if (!failover.run(change)) {
            throw aborted(name);
          }
        });
    verifyOldMaster(change);
    failover.verify();
  }

  private KeepPlan plan(String name, NodeName node) {
    GroupStatus group =
        status(name)
            .filter(status -> status.json().has("unorderedCopies"))
            .orElseThrow(() ->
                new CommandFailedException(
                    target.address()
                        + " does not support --keep, so nothing was changed. Send the command to"
                        + " a supervisor of Sentinel HA that is newer than 1.5.0"));
    String address =
        node.in(group)
            .orElseThrow(() ->
                new CommandFailedException(
                    "%s is not a node of %s, whose nodes are %s"
                        .formatted(keep.orElseThrow(), name, listed(group.nodeAddresses()))));
    KeepPlan plan = KeepPlan.of(group, address);
    if (!plan.kept().isAnswering()) {
      throw new CommandFailedException(
          address
              + " does not answer, so it cannot be the master; start it, and repeat the command");
    }
    if (plan.kept().outside()) {
      throw new CommandFailedException(
          address + " does not belong to the group; to use its data, monitor it instead");
    }
    return plan;
  }

  private static String listed(List<Endpoint> nodes) {
    return nodes.stream().map(Endpoint::toString).collect(Collectors.joining(", "));
  }

  private void endDryRun(String name, Map<String, Object> plan) {
    if (output().isJson()) {
      Map<String, Object> result = new HashMap<>(plan);
      result.put("name", name);
      ResultPrinter.json(output().out(), "FailoverPlan", result);
    } else {
      output().text().println("Nothing was changed, because this is a dry run.");
    }
  }

  private CommandFailedException aborted(String name) {
    return new CommandFailedException(
        "the failover was aborted" + reason(name) + "; 'sentinel explain' has the details");
  }

  /** Needs no timeout: the supervisor aborts after its failover-timeout. */
  private void awaitEnd(String name, ManualMasterChange change) {
    Poll catchUp = Poll.every(POLL_INTERVAL).atMost(CATCH_UP);
    do {
      catchUp.pause();
    } while (!change.hasMoved() && (!catchUp.isOver() || isInProgress(name)));
    if (!change.hasMoved() && !change.isPromotedAgain()) {
      throw aborted(name);
    }
  }

  /** An abort can leave a copy running, after which the group fails over automatically. */
  private String reason(String name) {
    try {
      return target.request("HISTORY", name, "COUNT", "1").maps().stream()
          .filter(record -> "aborted".equals(record.get("outcome")))
          .map(record -> ": " + record.getOrDefault("reason", ""))
          .findFirst()
          .orElse("");
    } catch (CommandFailedException e) {
      return ""; // Redis Sentinel has no history.
    }
  }

  private boolean isInProgress(String name) {
    return target.request("MASTER", name).instance().isFailingOver();
  }
}
