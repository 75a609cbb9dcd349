package io.sentinelha.cli.control;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.MasterName;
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

/** The commands that remove a master, or a replica or supervisor of a master. */
public final class RemoveCommands {

  /** Longer than the supervisor's own timeout for a membership or replica set change. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private RemoveCommands() {}

  private static Optional<String> only(List<String> arguments) {
    return arguments.size() == 1 ? Optional.of(arguments.get(0)) : Optional.empty();
  }

  /** SENTINEL REMOVE. */
  @Command(
      name = "remove",
      description = {
        "Stops monitoring a master, and forgets its settings. The servers keep running.",
        "",
        "In a supervisor cluster the change reaches all members. Otherwise each supervisor must be"
            + " told, so you usually want --all. Asks for confirmation on a terminal."
      },
      footer = {
        "  sentinel remove --all mymaster",
        "  sentinel remove orders --if-exists --node db-0.example.com:6379"
      })
  public static final class Master extends ClientCommand {

    @Mixin private MasterName.Required master = new MasterName.Required();

    @Option(names = "--all", description = "Apply to every supervisor of the master.")
    private boolean all;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Option(names = "--force", description = "Remove a standby too, and so forget its role.")
    private boolean isForced;

    @Option(names = "--if-exists", description = "Succeed if there is no such master.")
    private boolean ifExists;

    @Option(
        names = "--node",
        paramLabel = "HOST:PORT",
        description = "Remove the master only if its group has this node.")
    private Optional<String> node = Optional.empty();

    @Override
    public Integer call() {
      String name = master.get();
      Optional<Endpoint> member =
          node.map(text ->
              Endpoint.parse(text).orElseThrow(() -> usageError("--node must be HOST:PORT")));
      Map<String, SupervisorClient> owners = new LinkedHashMap<>();
      try {
        requireGroup(target, name, member);
        owners.put(target.address(), target);
      } catch (CommandFailedException e) {
        if (!ifExists || e.status() != CommandFailedException.NO_SUCH_MASTER) {
          throw e;
        }
        warn(e.text());
      }
      if (all) {
        // An earlier run may have reached only the first of the supervisors that were named.
        (owners.isEmpty() ? target.named() : target.peers(name))
            .forEach(other -> owners.putIfAbsent(other.address(), other));
      }
      if (owners.isEmpty()) {
        new SupervisorResults(Map.of()).report(output(), "RemoveList", "");
        return 0;
      }
      Consent.SCRIPTS_PROCEED.require("clients will no longer find this master", yes);
      List<SupervisorClient> asked = List.copyOf(owners.values());
      SupervisorResults.apply(asked.get(0), asked, supervisor -> remove(supervisor, name, member))
          .report(output(), "RemoveList", "repeat it with -h for each of those");
      return 0;
    }

    /** Two deployments may have chosen one name, and the second must not remove the first. */
    private static void requireGroup(
        SupervisorClient supervisor, String name, Optional<Endpoint> member) {
      KnownGroup group = KnownGroup.read(supervisor, name);
      if (member.isPresent() && !group.has(member.get())) {
        throw new CommandFailedException(
            CommandFailedException.NO_SUCH_MASTER,
            TextValidator.visible(
                "'%s' was not removed: it is the group of %s, which has no node %s"
                    .formatted(name, group.master(), member.get())));
      }
    }

    private String remove(SupervisorClient supervisor, String name, Optional<Endpoint> member) {
      try {
        if (member.isPresent()) {
          requireGroup(supervisor, name, member);
        }
        try (SupervisorConnection session = supervisor.open(TIMEOUT)) {
          SupervisorReply reply = session.send(List.of("SENTINEL", "REMOVE", name));
          // Not at once, because Redis Sentinel rejects the argument.
          if (isForced && reply.isError("STANDBY")) {
            return session.request(List.of("REMOVE", name, "FORCE")).text();
          }
          session.requireSuccess(reply);
          return reply.text();
        }
      } catch (CommandFailedException e) {
        if (e.status() != CommandFailedException.NO_SUCH_MASTER) {
          throw e;
        }
        return SupervisorResults.OK; // A cluster member has learned of the removal already.
      }
    }
  }

  /** SENTINEL REMOVE-REPLICA. */
  @Command(
      name = "remove-replica",
      description = {
        "Makes all supervisors forget a replica and stop reconfiguring it.",
        "",
        "The server itself is not changed: stop it, or send it REPLICAOF NO ONE. It is monitored"
            + " again when it next connects to the master. In a lossless group of bundled servers,"
            + " stop it first; it also leaves the replica set."
      },
      footer = {"  sentinel remove-replica mymaster 10.0.0.3:6379"})
  public static final class Replica extends ClientCommand {

    @Mixin private MasterName.Leading master = new MasterName.Leading();

    @Parameters(
        index = "1",
        arity = "0..1",
        hideParamSyntax = true,
        paramLabel = "HOST:PORT",
        description = "The replica's address.")
    private List<String> argument = new ArrayList<>();

    @Override
    public Integer call() {
      String name = master.get();
      String replica =
          only(master.following(argument))
              .filter(address -> Endpoint.parse(address).isPresent())
              .orElseThrow(() -> usageError("the master's name must be followed by one HOST:PORT"));
      String answer = target.request(TIMEOUT, List.of("REMOVE-REPLICA", name, replica)).text();
      printResult(
          answer, "RemoveReplica", Map.of("name", name, "replica", replica, "answer", answer));
      return 0;
    }
  }

  /** SENTINEL REMOVE-SUPERVISOR. */
  @Command(
      name = "remove-supervisor",
      description = {
        "Makes all supervisors stop counting a supervisor that is permanently gone.",
        "",
        "Stop it first; if it restarts, it is counted again. In a supervisor cluster this"
            + " is the same as 'sentinel cluster force-leave', and applies to all masters."
      },
      footer = {"  sentinel remove-supervisor mymaster 10.0.0.13:26379"})
  public static final class Supervisor extends ClientCommand {

    @Mixin private MasterName.Leading master = new MasterName.Leading();

    @Parameters(
        index = "1",
        arity = "0..1",
        hideParamSyntax = true,
        paramLabel = "SUPERVISOR",
        description = "Its HOST:PORT or id, or its node name in a cluster.")
    private List<String> argument = new ArrayList<>();

    @Override
    public Integer call() {
      String name = master.get();
      String supervisor =
          only(master.following(argument))
              .orElseThrow(
                  () -> usageError("the master's name must be followed by one SUPERVISOR"));
      String reply = target.request(TIMEOUT, List.of("REMOVE-SUPERVISOR", name, supervisor)).text();
      String answer = reply.equals("OK") ? "Removed from the cluster" : reply;
      printResult(
          answer,
          "RemoveSupervisor",
          Map.of("name", name, "supervisor", supervisor, "answer", answer));
      return 0;
    }
  }
}
