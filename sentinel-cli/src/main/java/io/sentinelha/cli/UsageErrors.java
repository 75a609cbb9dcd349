package io.sentinelha.cli;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.core.engine.TextValidator;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Detects invalid command lines that picocli would answer with the help, and reports them all. */
final class UsageErrors {

  private UsageErrors() {}

  static void install(CommandLine line) {
    line.setParameterExceptionHandler((error, arguments) -> print(error));
    line.setExecutionStrategy(parsed -> {
      parsed.asCommandLineList().forEach(UsageErrors::check);
      parsed.asCommandLineList().forEach(Durations::warnAboutUnits);
      return new CommandLine.RunLast().execute(parsed);
    });
  }

  /** picocli validates nothing once it has seen -h, which other commands read as the host. */
  private static void check(CommandLine command) {
    ParseResult parsed = command.getParseResult();
    List<String> arguments = parsed.originalArgs();
    int host = arguments.indexOf("-h");
    boolean isMisplacedHost =
        parsed.isUsageHelpRequested()
            && parsed.matchedOptions().stream()
                .anyMatch(o -> o.usageHelp() && o.shortestName().equals("-h"))
            && host >= 0
            && host < arguments.size() - 1;
    List<String> unmatched = parsed.unmatched();
    if (!unmatched.isEmpty() && (!isMisplacedHost || arguments.indexOf(unmatched.get(0)) < host)) {
      throw new UnmatchedArgumentException(command, unmatched);
    }
    if (isMisplacedHost) {
      throw new ParameterException(
          command,
          command.getSubcommands().isEmpty()
              ? "this command connects to no supervisor, so it takes no -h HOST"
              : "-h HOST must follow the command, as in 'sentinel status -h HOST'");
    }
  }

  private static int print(ParameterException error) {
    CommandLine command = error.getCommandLine();
    PrintWriter err = command.getErr();
    if (error instanceof UnmatchedArgumentException unmatched
        && !unmatched.getUnmatched().isEmpty()) {
      err.println(TextValidator.visible(describe(command, unmatched.getUnmatched().get(0))));
      unmatched.printSuggestions(err);
    } else {
      err.println(TextValidator.visible(String.valueOf(error.getMessage())));
    }
    command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
    err.print("Usage: " + command.getHelp().synopsis("Usage: ".length()));
    err.println("See '" + command.getCommandSpec().qualifiedName() + " --help'.");
    err.flush();
    return CommandFailedException.USAGE_ERROR;
  }

  /** Shows one argument and no option value, because a password may follow. */
  private static String describe(CommandLine command, String argument) {
    if (argument.startsWith("-")) {
      return "Unknown option: '" + argument.split("=", 2)[0] + "'";
    }
    return (command.getSubcommands().isEmpty() ? "Unexpected argument: '" : "Unknown command: '")
        + argument
        + "'";
  }
}
