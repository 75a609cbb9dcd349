package io.sentinelha.cli;

import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.core.config.ConfigException;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.config.Problem;
import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.runtime.Supervisor;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The {@code check-config} command: validates a sentinel.conf and prints a summary or all errors.
 */
@Command(
    name = "check-config",
    mixinStandardHelpOptions = true,
    description = {
      "Validates a sentinel.conf without starting a supervisor or changing the file.",
      "",
      "Errors go to standard error with file, line, directive, rule and value."
          + " Warnings, ignored directives and a summary go to standard output."
    },
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:the configuration is valid; there may be warnings",
      "1:the configuration is invalid",
      "2:invalid command line"
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  $ sentinel check-config sentinel.conf",
      "  sentinel.conf:4: down-after-milliseconds for 'mymaster' must be > 0: got -5"
    })
final class CheckConfigCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The configuration file.")
  private String file = "";

  @Option(
      names = "--elsewhere",
      description =
          "The file is for another machine: report missing directories, scripts and"
              + " included files as warnings.")
  private boolean elsewhere;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    try {
      ConfigSource source = ConfigSource.of(file).withEnvironment(System.getenv());
      SentinelConfig config =
          elsewhere
              ? SentinelConfig.readElsewhere(source, Supervisor::newId)
              : SentinelConfig.read(source, Supervisor::newId);
      if (config.server().isNowhere()) {
        spec.commandLine().getErr().println(file + ": " + ServerSettings.Listen.NOWHERE);
        return CommandFailedException.FAILED;
      }
      config.warnings().forEach(warning -> out.println("warning: " + warning));
      for (SentinelConfig.Mention ignored : config.withoutEffect()) {
        out.println("note: " + ignored + " is accepted but has no effect here");
      }
      out.println("ok: " + file + " " + summary(config));
      return 0;
    } catch (ConfigException e) {
      for (Problem problem : e.problems()) {
        spec.commandLine().getErr().println(problem);
      }
      return CommandFailedException.FAILED;
    }
  }

  private static String summary(SentinelConfig config) {
    List<DurableState.Primary> masters = config.state().primaries();
    StringBuilder text = new StringBuilder("watches " + masters.size() + " masters");
    for (DurableState.Primary p : masters) {
      text.append("\n  " + p.name() + " at " + p.address() + ", quorum " + p.settings().quorum());
      text.append(", down after " + p.settings().downAfterMillis() + " ms");
      text.append(", failover timeout " + p.settings().failoverTimeoutMillis() + " ms");
    }
    config
        .server()
        .cluster()
        .ifPresent(c -> text.append("\n  as " + c.self() + " in the cluster '" + c.name() + "'"));
    return text.toString();
  }
}
