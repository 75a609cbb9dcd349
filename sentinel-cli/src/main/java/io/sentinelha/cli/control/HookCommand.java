package io.sentinelha.cli.control;

import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.cli.base.Durations;
import io.sentinelha.cli.base.MasterName;
import io.sentinelha.core.engine.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code hook} command: what a service manager runs around a Redis or Valkey server. */
@Command(
    name = "hook",
    mixinStandardHelpOptions = true,
    description = {
      "Asks a majority of the supervisors before a Redis or Valkey server starts or stops."
          + " 'sentinel init' installs both hooks as a systemd drop-in."
    },
    commandListHeading = "%nCommands:%n",
    subcommands = {HookCommand.Start.class, HookCommand.Stop.class, CommandLine.HelpCommand.class})
public final class HookCommand {

  private static final Duration POLL = Duration.ofMillis(250);

  abstract static class Hook extends ClientCommand {

    @Mixin MasterName.Required master = new MasterName.Required();

    @Option(
        names = "--node",
        paramLabel = "HOST:PORT",
        required = true,
        description = "The server's address, exactly as 'sentinel status' shows it.")
    String node = "";

    @Option(
        names = "--timeout",
        paramLabel = "DURATION",
        converter = Durations.Millis.class,
        description = "How long to wait, in milliseconds or as in 5s (default: 1m).")
    private int timeout = 60_000;

    /** Repeats the question until a majority gives an answer that passes. */
    final List<String> await(
        String subcommand,
        List<String> options,
        Predicate<SupervisorPoll.Result> isFinal,
        String consequence) {
      if (Endpoint.parse(node).isEmpty()) {
        throw usageError("--node must be HOST:PORT: got '" + node + "'");
      }
      SupervisorPoll poll = new SupervisorPoll(target, master.get());
      long start = System.nanoTime();
      String shown = "";
      while (true) {
        Duration waited = Duration.ofNanos(System.nanoTime() - start);
        List<String> request =
            new ArrayList<>(
                List.of(subcommand, master.get(), node, "WAITED", "" + waited.toSeconds()));
        request.addAll(options);
        SupervisorPoll.Result result = poll.ask(request);
        if (isFinal.test(result)) {
          return result.answer();
        }
        if (waited.toMillis() >= timeout) {
          throw new CommandFailedException(
              StopWait.CANNOT_STOP, consequence + ": " + result.obstacles());
        }
        if (!result.obstacles().equals(shown)) {
          shown = result.obstacles();
          err().println("waiting: " + shown);
          err().flush();
        }
        LockSupport.parkNanos(POLL.toNanos());
      }
    }
  }

  @Command(
      name = "start",
      description = {
        "Prints the replicaof directive with which the server should start.",
        "",
        "A former master first waits for a replica to take over, because its files may lack"
            + " writes. It resumes if no replica has more. The command never guesses a role."
      },
      exitCodeList = {
        "0:the directive is on standard output",
        "5:no majority has given a role in time; see standard error"
      },
      footer = {
        "  role=$(sentinel hook start mymaster --node 10.0.0.5:6379 --config redis.conf) &&",
        "    exec redis-server redis.conf --$role"
      })
  static final class Start extends Hook {

    @Option(
        names = "--config",
        paramLabel = "FILE",
        required = true,
        description = "The server's configuration file, which says where its data files are.")
    private Path config = Path.of("");

    @Override
    public Integer call() {
      List<String> answer =
          await(
              "START-ROLE",
              DataFiles.of(config).exist() ? List.of() : List.of("EMPTY"),
              this::hasRole,
              node + " must not start, because no majority of the supervisors gives it a role");
      String replicaOf =
          answer.get(0).equals("master") ? "no one" : answer.get(2) + " " + answer.get(3);
      printResult(
          "replicaof " + replicaOf,
          "StartRole",
          Map.of("role", answer.get(0), "replicaOf", replicaOf));
      return 0;
    }

    private boolean hasRole(SupervisorPoll.Result result) {
      String role = result.answer().stream().findFirst().orElse("");
      if (role.equals("failover")) {
        err()
            .println("forcing a failover, because this node has no data and all replicas are back");
        try {
          result.witness().orElseThrow().request("FAILOVER", master.get());
        } catch (CommandFailedException e) {
          err().println("waiting: " + e.text());
        }
      }
      return role.equals("master") || role.equals("replica");
    }
  }

  @Command(
      name = "stop",
      description = {
        "Switches over if the server is the master, and waits until writes no longer depend on it.",
        "",
        "Unlike 'sentinel prestop', it leaves the master in place while failovers are paused."
      },
      exitCodeList = {
        "0:the server can stop",
        "4:no supervisor can be reached",
        "5:stopping it may stop writes; see standard error"
      },
      footer = {"  sentinel hook stop mymaster --node 10.0.0.5:6379"})
  static final class Stop extends Hook {

    @Override
    public Integer call() {
      await("PREPARE-STOP", List.of(), Stop::mayStop, "stopping " + node + " may stop writes");
      printResult(node + " can stop.", "Done", Map.of("message", node + " can stop."));
      return 0;
    }

    /** Without supervisors, a wait would only delay the shutdown of a whole group. */
    private static boolean mayStop(SupervisorPoll.Result result) {
      if (!result.isAnyReachable()) {
        throw new CommandFailedException(CommandFailedException.UNREACHABLE, result.obstacles());
      }
      return !result.answer().isEmpty();
    }
  }
}
