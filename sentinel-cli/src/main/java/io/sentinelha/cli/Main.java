package io.sentinelha.cli;

import io.sentinelha.cli.backup.BackupCommand;
import io.sentinelha.cli.backup.RestoreCommand;
import io.sentinelha.cli.call.CallCommand;
import io.sentinelha.cli.check.CheckConfigCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.DashedArguments;
import io.sentinelha.cli.control.ClusterCommand;
import io.sentinelha.cli.control.DiscoveryCommand;
import io.sentinelha.cli.control.FailoverCommand;
import io.sentinelha.cli.control.MonitorCommand;
import io.sentinelha.cli.control.PauseCommand;
import io.sentinelha.cli.control.PrestopCommand;
import io.sentinelha.cli.control.RemoveCommands;
import io.sentinelha.cli.control.ResetCommand;
import io.sentinelha.cli.control.ResumeCommand;
import io.sentinelha.cli.control.SetCommand;
import io.sentinelha.cli.control.SwitchoverCommand;
import io.sentinelha.cli.control.WaitCommand;
import io.sentinelha.cli.daemon.GracefulShutdown;
import io.sentinelha.cli.daemon.HeapGrowthLimit;
import io.sentinelha.cli.daemon.HeapSoftLimit;
import io.sentinelha.cli.daemon.NativeLibraryDirectory;
import io.sentinelha.cli.daemon.ProxyCommand;
import io.sentinelha.cli.daemon.RunCommand;
import io.sentinelha.cli.daemon.ServerCommand;
import io.sentinelha.cli.demo.DemoCommand;
import io.sentinelha.cli.hook.HookCommand;
import io.sentinelha.cli.init.InitCommand;
import io.sentinelha.cli.migrate.MigrateCommand;
import io.sentinelha.cli.migrate.ShowConfigCommand;
import io.sentinelha.cli.query.CheckQuorumCommand;
import io.sentinelha.cli.query.DoctorCommand;
import io.sentinelha.cli.query.EventsCommand;
import io.sentinelha.cli.query.ExplainCommand;
import io.sentinelha.cli.query.HistoryCommand;
import io.sentinelha.cli.query.QueryCommands;
import io.sentinelha.cli.query.StatusCommand;
import io.sentinelha.cli.query.WhatIfCommand;
import io.sentinelha.cli.replay.ReplayCommand;
import io.sentinelha.cli.settings.AddOperatorCommand;
import io.sentinelha.cli.settings.ChangePasswordCommand;
import io.sentinelha.cli.settings.CopyConfigCommand;
import io.sentinelha.cli.settings.RemoveUserCommand;
import io.sentinelha.cli.settings.SetServerCommand;
import io.sentinelha.cli.settings.SetUserCommand;
import io.sentinelha.cli.standby.StandbyCommand;
import io.sentinelha.cli.version.Version;
import io.sentinelha.resp.net.IncomingTls;
import java.io.File;
import java.io.PrintWriter;
import java.security.Security;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;

/** Entry point of the {@code sentinel} program: parses arguments and runs a subcommand. */
@Command(
    name = "sentinel",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = {
      "Keeps a Redis master available: supervisors monitor it, agree that it is down,"
          + " promote a replica and give clients the new address."
    },
    synopsisHeading = "%nUsage: ",
    descriptionHeading = "%n",
    optionListHeading = "%nOptions:%n",
    commandListHeading = "%nFor the details of a command, run 'sentinel COMMAND --help'.%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:success",
      "1:failed; the reason is on standard error",
      "2:invalid command line",
      "3:no master with that name is monitored",
      "4:the supervisor cannot be reached",
      "5:writes fail, or would after a failure or a stop (status, doctor, what-if, wait, prestop,"
          + " hook stop); no role was given in time (hook start)",
      "6:a less urgent problem was found (status, doctor); the work is done only in part"
          + " (switchover, failover, restore, migrate, set-server, set-user, remove-user,"
          + " copy-config, change-password)",
      "7:authentication failed, or the user lacks a permission",
      "8:the master was changed, but a node does not replicate from it (switchover)",
      "70:the daemon stopped after an internal error; see its log",
      "99:the daemon stopped because of SENTINEL SIMULATE-FAILURE"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  sentinel demo                          run a failover on this machine",
      "  sentinel init DIR --hosts A,B,C        write the files of a secured group",
      "  sentinel check-config sentinel.conf    validate a configuration file",
      "  sentinel sentinel.conf                 short for 'sentinel run sentinel.conf'",
      "  sentinel status -p 26379               show problems and their remedies",
      "  sentinel switchover mymaster           change the master without losing a write",
      "  sentinel master-addr mymaster          print the master's address",
      "  sentinel explain mymaster              explain the last failover",
      "  sentinel what-if                       predict the result of a master failure"
    },
    subcommands = {
      RunCommand.class,
      DemoCommand.class,
      InitCommand.class,
      StatusCommand.class,
      DoctorCommand.class,
      WhatIfCommand.class,
      HistoryCommand.class,
      ExplainCommand.class,
      EventsCommand.class,
      SwitchoverCommand.class,
      FailoverCommand.class,
      PrestopCommand.class,
      HookCommand.class,
      WaitCommand.class,
      PauseCommand.class,
      ResumeCommand.class,
      MonitorCommand.class,
      SetCommand.class,
      RemoveCommands.Master.class,
      RemoveCommands.Replica.class,
      RemoveCommands.Supervisor.class,
      ResetCommand.class,
      CallCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      SetServerCommand.class,
      SetUserCommand.class,
      AddOperatorCommand.class,
      RemoveUserCommand.class,
      CopyConfigCommand.class,
      ChangePasswordCommand.class,
      CheckQuorumCommand.class,
      QueryCommands.Masters.class,
      QueryCommands.Replicas.class,
      QueryCommands.Sentinels.class,
      QueryCommands.MasterAddr.class,
      StandbyCommand.class,
      ClusterCommand.class,
      DiscoveryCommand.class,
      CheckConfigCommand.class,
      ShowConfigCommand.class,
      MigrateCommand.class,
      ReplayCommand.class,
      ProxyCommand.class,
      ServerCommand.class,
      CommandLine.HelpCommand.class
    })
final class Main implements Runnable {

  private static final String RUN = "run";
  private static final String SERVER = "server";
  private static final String PROXY = "proxy";
  private static final String SET_USER = "set-user";
  private static final String CALL = "call";

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  private Main() {}

  public static void main(String[] args) {
    // The JDK would put a name's IPv4 addresses first. It reads this before its first lookup.
    System.getProperties().putIfAbsent("java.net.preferIPv6Addresses", "system");
    HeapSoftLimit.start(); // Early, because startup outgrows the initial limit.
    List<String> arguments = withRun(List.of(args));
    if (isDaemon(arguments)) {
      // Disable the DNS cache: a host may come back with a different address.
      Security.setProperty("networkaddress.cache.ttl", "0");
      Security.setProperty("networkaddress.cache.negative.ttl", "0");
      GracefulShutdown.PROCESS.install();
      NativeLibraryDirectory.choose();
      IncomingTls.ignoreServerNames();
    }
    HeapGrowthLimit.start();
    int status = CommandFailedException.FAILED;
    try {
      status = run(arguments, line -> {});
    } finally {
      GracefulShutdown.PROCESS.ended(status);
    }
    // System.exit searches the jar for a logger, which is slower than a query.
    if (status != 0 || isDaemon(arguments) || wouldOutliveMain()) {
      System.exit(status);
    }
  }

  private static boolean wouldOutliveMain() {
    return Thread.getAllStackTraces().keySet().stream().filter(t -> !t.isDaemon()).count() > 1;
  }

  private static boolean isDaemon(List<String> arguments) {
    return !arguments.isEmpty() && List.of(RUN, SERVER, PROXY).contains(arguments.get(0));
  }

  /** Runs one command line with the given output streams, and returns the exit status. */
  static int run(List<String> args, PrintWriter out, PrintWriter err) {
    return run(args, line -> line.setOut(out).setErr(err));
  }

  private static int run(List<String> args, Consumer<CommandLine> output) {
    List<String> arguments = withRun(args);
    Optional<CommandLine> standalone = standalone(arguments);
    CommandLine line = standalone.orElseGet(Main::allCommands);
    line.setExecutionExceptionHandler(Main::printFailure).setCaseInsensitiveEnumValuesAllowed(true);
    UsageErrors.install(line);
    output.accept(line);
    List<String> rest = standalone.isPresent() ? arguments.subList(1, arguments.size()) : arguments;
    if (standalone.isPresent() && arguments.get(0).equals(CALL)) {
      try {
        rest = DashedArguments.separateValues(rest, line.getCommandSpec());
      } catch (CommandLine.ParameterException e) {
        line.getErr().println(e.getMessage());
        line.getErr().flush();
        return CommandFailedException.USAGE_ERROR;
      }
    }
    return line.execute(rest.toArray(String[]::new));
  }

  static CommandLine allCommands() {
    CommandLine line = new CommandLine(new Main());
    line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    // The examples are the footer, which would follow the long list of commands.
    List<String> examples =
        List.of(UsageMessageSpec.SECTION_KEY_FOOTER_HEADING, UsageMessageSpec.SECTION_KEY_FOOTER);
    List<String> sections = new ArrayList<>(line.getHelpSectionKeys());
    sections.removeAll(examples);
    sections.addAll(sections.indexOf(UsageMessageSpec.SECTION_KEY_DESCRIPTION) + 1, examples);
    line.getCommandSpec().usageMessage().sectionKeys(sections);
    return line;
  }

  /** Builds only the named subcommand. Building all takes longer than most commands run. */
  private static Optional<CommandLine> standalone(List<String> arguments) {
    String name = arguments.isEmpty() ? "" : arguments.get(0);
    return command(name)
        .filter(type -> type != CommandLine.HelpCommand.class)
        .map(type ->
            new CommandLine(type)
                .setCommandName("sentinel " + name)
                .setStopAtPositional(isDaemon(arguments))
                .setExpandAtFiles(expandsAtFiles(arguments))
                // An ACL rule such as -hset is neither -h with a value nor a mistake.
                .setPosixClusteredShortOptionsAllowed(!List.of(SET_USER, CALL).contains(name))
                .setUnmatchedOptionsArePositionalParams(
                    List.of(SERVER, PROXY, SET_USER, CALL).contains(name)));
  }

  /** A password may begin with @, so where one can appear, only a leading @FILE counts. */
  private static boolean expandsAtFiles(List<String> arguments) {
    boolean mayHavePassword =
        isDaemon(arguments)
            || List.of("set-server", SET_USER, "set", "monitor", CALL).contains(arguments.get(0))
            || !Collections.disjoint(arguments, List.of("-a", "--pass", "--password"));
    return !mayHavePassword || (arguments.size() > 1 && arguments.get(1).startsWith("@"));
  }

  /**
   * Inserts {@code run} if the arguments start with a file or with an option of {@code run}, so
   * that scripts and unit files written for redis-sentinel work unchanged.
   */
  private static List<String> withRun(List<String> args) {
    if (args.isEmpty() || !(isFile(args.get(0), args) || isRunOption(args.get(0)))) {
      return args;
    }
    List<String> all = new ArrayList<>(args);
    all.add(0, RUN);
    return all;
  }

  private static boolean isFile(String argument, List<String> args) {
    if (argument.startsWith("-") || argument.equals(RUN) || argument.equals(SERVER)) {
      return false;
    }
    return argument.indexOf('/') >= 0
        || argument.indexOf('.') >= 0
        || (command(argument).isEmpty()
            && (args.contains("--sentinel") || new File(argument).exists()));
  }

  private static Optional<Class<?>> command(String argument) {
    return Arrays.stream(Main.class.getAnnotation(Command.class).subcommands())
        .filter(command -> command.getAnnotation(Command.class).name().equals(argument))
        .findFirst();
  }

  private static boolean isRunOption(String argument) {
    // The first test keeps client commands from loading RunCommand, which starts the logging.
    return argument.startsWith("-")
        && RunCommand.OPTIONS.stream()
            .anyMatch(o -> argument.equals(o) || argument.startsWith(o + "="));
  }

  private static int printFailure(Exception failure, CommandLine line, ParseResult parsed) {
    if (failure instanceof CommandFailedException refusal) {
      line.getErr().println(refusal.text());
      return refusal.status();
    }
    line.getErr().println("internal error: " + failure);
    failure.printStackTrace(line.getErr());
    return CommandFailedException.FAILED;
  }

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
