package io.sentinelha.cli.hook;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorReply;
import io.sentinelha.cli.control.StopWait;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.lifecycle.NodeFiles;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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

  private static final Duration VERDICT_TIMEOUT = Duration.ofMillis(500);
  private static final List<String> NO_OPTIONS = List.of();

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
        converter = Durations.Wait.class,
        description =
            "How long to wait, as in 30s; a bare number counts milliseconds (default: 1m).")
    private int timeout = 60_000;

    /** Repeats the question until the step ends the command, by returning a value or throwing. */
    final <T> T await(
        String subcommand,
        List<String> options,
        Function<SupervisorPoll.Result, Optional<T>> step,
        String consequence)
        throws InterruptedException {
      if (Endpoint.parse(node).isEmpty()) {
        throw usageError("--node must be HOST:PORT: got '" + node + "'");
      }
      SupervisorPoll supervisors = new SupervisorPoll(target, master.get());
      Poll poll = Poll.every(POLL).atMost(Duration.ofMillis(timeout));
      Progress progress = new Progress(err());
      while (true) {
        // A round that began in time is followed by another, however long it took.
        boolean isLast = poll.isOver();
        List<String> request =
            new ArrayList<>(
                List.of(subcommand, master.get(), node, "WAITED", "" + poll.elapsed().toSeconds()));
        request.addAll(options);
        SupervisorPoll.Result result = supervisors.ask(request);
        Optional<T> end = step.apply(result);
        if (end.isPresent()) {
          return end.get();
        }
        String obstacles = result.tally().obstacles();
        if (isLast) {
          throw new CommandFailedException(StopWait.CANNOT_STOP, consequence + ": " + obstacles);
        }
        progress.waiting(obstacles);
        poll.pause();
      }
    }

    /** Without the marker, a boot is only slower. */
    final void warnAboutMarker(DataFiles files, IOException e) {
      warn("cannot change " + files.stopMarker() + ": " + IoReason.of(e));
    }
  }

  @Command(
      name = "start",
      description = {
        "Prints the replicaof directive with which the server should start, and saves it in FILE.",
        "",
        "A former master first waits for a replica to take over, because its files may lack"
            + " writes. It resumes if no replica has more. If the majority needs Redis Sentinels,"
            + " which cannot give a role, the server keeps the one that it has saved.",
        "",
        "In a lossless group, it prints 'replicaof 127.0.0.1 0' without that wait. The server then has"
            + " no role until the supervisors give it one. In any group, it prints the same for a server"
            + " whose files may be the better copy, and for an outdated master while failovers are paused."
      },
      exitCodeList = {
        "0:the directive is on standard output",
        "1:another machine's server runs at the address, or FILE cannot be read",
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
    public Integer call() throws InterruptedException {
      DataFiles files = DataFiles.of(config);

      String replicaOf =
          await(
              "START-ROLE",
              options(files.describe(), files.savedMaster()),
              result -> step(result, files),
              node + " must not start, because no majority of the supervisors gives it a role");
      try {
        files.markRunning();
      } catch (IOException e) {
        warnAboutMarker(files, e);
      }
      saveRole(files, replicaOf);
      String role = replicaOf.equalsIgnoreCase("no one") ? "master" : "replica";
      printResult(
          "replicaof " + replicaOf, "StartRole", Map.of("role", role, "replicaOf", replicaOf));
      return 0;
    }

    private void requireOwnNode() {
      if (Endpoint.parse(node).filter(NodeOwnership::isAnotherMachines).isPresent()) {
        throw new CommandFailedException(
            ("%s is not this machine's address, and a server runs there. Correct --node or, if this"
                    + " machine is a clone, follow \"Clone a machine\" in the manual's operations.md")
                .formatted(node));
      }
    }

    /** Otherwise a former master would be a second master if it ever started without the hook. */
    private void saveRole(DataFiles files, String replicaOf) {
      try {
        if (!files.savedMaster().equalsIgnoreCase(replicaOf)) {
          DataFiles.saveMaster(config, replicaOf);
        }
      } catch (IOException e) {
        err().println("warning: cannot save the role in " + config + ": " + IoReason.of(e));
      }
    }

    private static List<String> options(NodeFiles files, String savedMaster) {
      String id = files.replicationId();
      String offset = Long.toString(files.offset());
      List<String> options =
          new ArrayList<>(
              switch (files.kind()) {
                case NONE -> List.of("EMPTY");
                case WITHOUT_POSITION -> List.of();
                case SNAPSHOT -> List.of("SNAPSHOT", id, offset);
                case FINAL_SNAPSHOT -> List.of("FINAL-SNAPSHOT", id, offset);
              });
      String[] address = savedMaster.split(" ", -1);
      if (address.length == 2 && address[1].matches("\\d+")) {
        String host = address[0].contains(":") ? "[" + address[0] + "]" : address[0];
        options.addAll(List.of("REPLICAOF", host + ":" + address[1]));
      }
      return options;
    }

    /** Acts on one round of answers, and returns the arguments of replicaof once it has them. */
    private Optional<String> step(SupervisorPoll.Result result, DataFiles files) {
      // After the round, because a clone's network may have come up only now.
      requireOwnNode();
      if (result.tally().needsRedisSentinels()) {
        err().println("starting in the saved role: " + result.tally().obstacles());
        return Optional.of(files.savedMaster());
      }
      List<String> answer = result.tally().answer();
      return switch (answer.isEmpty() ? "" : answer.get(0)) {
        case "master" -> Optional.of(asMaster(result, files));
        case "replica" -> Optional.of(answer.get(2) + " " + answer.get(3));
        case "failover" -> {
          forceFailover(result.witness().orElseThrow());
          yield Optional.empty();
        }
        default -> Optional.empty();
      };
    }

    private String asMaster(SupervisorPoll.Result result, DataFiles files) {
      List<String> answer = result.tally().answer();
      if (answer.getLast().equals("stopped")) {
        try {
          files.saveStop(config);
        } catch (IOException e) {
          warn(
              "this source is stopped, but takes writes until the supervisors reach it: cannot change "
                  + config
                  + ": "
                  + IoReason.of(e));
        }
      }
      return "no one";
    }

    private void forceFailover(SupervisorClient supervisor) {
      err().println("forcing a failover, because a replica has data that this node lacks");
      try {
        supervisor.request("FAILOVER", master.get());
      } catch (CommandFailedException e) {
        err().println("waiting: " + e.text());
      }
    }
  }

  @Command(
      name = "stop",
      description = {
        "Switches over if the server is the master, and waits until writes no longer depend on it.",
        "",
        "It waits only for servers that are running or restarting. If the whole group is stopping,"
            + " or no majority of the supervisors can be reached, it returns at once. Unlike"
            + " 'sentinel prestop', it leaves the master in place while failovers are paused."
      },
      exitCodeList = {
        "0:the server can stop",
        "1:the group has no such node",
        "4:no supervisor can be reached",
        "5:stopping it may stop writes; see standard error"
      },
      footer = {"  sentinel hook stop mymaster --node 10.0.0.5:6379"})
  static final class Stop extends Hook {

    @Option(
        names = "--config",
        paramLabel = "FILE",
        description =
            "The server's configuration file. With it, the start hook can tell that the server"
                + " has stopped cleanly, and need not wait for replicas that are still off.")
    private Optional<Path> config = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
      try {
        String message = await("PREPARE-STOP", NO_OPTIONS, this::step, consequence());
        printResult(message, "Done", Map.of("message", message));
        return 0;
      } finally {
        // The service manager stops the server whatever the answer was.
        config.map(DataFiles::of).ifPresent(this::markStopping);
      }
    }

    private Optional<String> step(SupervisorPoll.Result result) {
      Tally tally = result.tally();
      if (!tally.isAnyReachable()) {
        throw new CommandFailedException(CommandFailedException.UNREACHABLE, tally.obstacles());
      }
      // The others are probably shutting down too, and a wait would keep the server from saving.
      if (!tally.canAgree()) {
        throw new CommandFailedException(
            StopWait.CANNOT_STOP,
            consequence()
                + ", because no majority of the supervisors answers: "
                + tally.obstacles());
      }
      if (tally.answer().isEmpty()) {
        return Optional.empty();
      }
      if (tally.answer().get(0).equals("unknown")) {
        throw new CommandFailedException(
            "%s is no node of %s: give --node as 'sentinel status' shows it"
                .formatted(node, master.get()));
      }
      return Optional.of(
          result
              .witness()
              .flatMap(this::harm)
              .map(why -> node + " stops now, because no wait would help. Writes will stop: " + why)
              .orElse(node + " can stop."));
    }

    /** The verdict that {@code status} shows. A no comes at once, and only a yes needs a proof. */
    private Optional<String> harm(SupervisorClient supervisor) {
      try {
        Map<String, Object> verdict =
            SupervisorReply.pairs(
                supervisor
                    .request(VERDICT_TIMEOUT, List.of("CAN-STOP", master.get(), node))
                    .items());
        return switch (String.valueOf(verdict.get("verdict"))) {
          case "no" -> Optional.of(TextValidator.visible(String.valueOf(verdict.get("reason"))));
          case "after-switchover" -> Optional.of("it is still the master");
          default -> Optional.empty();
        };
      } catch (CommandFailedException e) {
        return Optional.empty();
      }
    }

    private String consequence() {
      return "stopping " + node + " may stop writes";
    }

    private void markStopping(DataFiles files) {
      try {
        files.markStopping();
      } catch (IOException e) {
        warnAboutMarker(files, e);
      }
    }
  }
}
