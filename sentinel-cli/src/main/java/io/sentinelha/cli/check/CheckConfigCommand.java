package io.sentinelha.cli.check;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.core.config.ConfigException;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.config.Problem;
import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.resp.lines.ConfigLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code check-config} command: validates a file and prints a summary or all errors. */
@Command(
    name = "check-config",
    mixinStandardHelpOptions = true,
    description = {
      "Validates a sentinel.conf, redis.conf, proxy.conf or ACL file, and changes nothing.",
      "",
      "A redis.conf is checked as 'sentinel server' would read it. An ACL file is checked for a"
          + " supervisor if a rule names the command SENTINEL, and otherwise for the data server.",
      "",
      "Errors go to standard error with file, line, directive, rule and value."
          + " Warnings, ignored directives and a summary go to standard output."
    },
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:the configuration is valid; there may be warnings",
      "1:the configuration is invalid or empty",
      "2:invalid command line"
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  $ sentinel check-config sentinel.conf",
      "  sentinel.conf:4: down-after-milliseconds for 'mymaster' must be > 0: got -5"
    })
public final class CheckConfigCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The configuration file.")
  private String file = "";

  @Option(
      names = "--elsewhere",
      description =
          "The file is for another machine: report missing directories, scripts and"
              + " included files as warnings.")
  private boolean elsewhere;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description =
          "sentinel, server, proxy or acl (default: detected from the file's lines and name).")
  private Optional<ConfigFileType> type = Optional.empty();

  @Override
  public Integer call() {
    ConfigReport report = check();
    PrintWriter out = spec.commandLine().getOut();
    report.notes().forEach(out::println);
    report.errors().forEach(spec.commandLine().getErr()::println);
    if (!report.errors().isEmpty()) {
      return CommandFailedException.FAILED;
    }
    out.println("ok: " + file + " " + report.summary());
    return 0;
  }

  private ConfigReport check() {
    // A pipe can be read only once, and the supervisor's reader explains unreadable files.
    Optional<List<String>> lines = peek();
    ConfigFileType detected =
        type.orElseGet(() ->
            lines
                .map(all -> ConfigFileType.detect(Path.of(file), all))
                .orElse(ConfigFileType.SENTINEL));
    boolean isEmpty =
        lines.filter(all -> all.stream().allMatch(ConfigLines::isBlankOrComment)).isPresent();
    return switch (detected) {
      case SENTINEL -> supervisor(isEmpty);
      case PROXY -> isEmpty ? empty() : FileChecks.proxyConf(file, elsewhere);
      case SERVER -> isEmpty ? empty() : FileChecks.redisConf(file, elsewhere);
      case ACL -> isEmpty ? empty() : FileChecks.aclFile(Path.of(file), lines.orElse(List.of()));
    };
  }

  private Optional<List<String>> peek() {
    try {
      return Files.isRegularFile(Path.of(file))
          ? Optional.of(ConfigLines.read(Path.of(file)))
          : Optional.empty();
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  private ConfigReport empty() {
    return ConfigReport.failed(
        List.of(file + ": has no directives: check that this is the right file"));
  }

  private ConfigReport supervisor(boolean isEmpty) {
    SentinelConfig config;
    try {
      ConfigSource source = ConfigSource.of(file).withEnvironment(System.getenv());
      config =
          elsewhere
              ? SentinelConfig.readElsewhere(source, Supervisor::newId)
              : SentinelConfig.read(source, Supervisor::newId);
    } catch (ConfigException e) {
      return ConfigReport.failed(e.problems().stream().map(Problem::toString).toList());
    }
    if (config.server().isNowhere()) {
      return ConfigReport.failed(List.of(file + ": " + ServerSettings.Listen.NOWHERE));
    }
    // Environment variables alone can configure a cluster member.
    if (isEmpty && config.server().cluster().isEmpty()) {
      return empty();
    }
    boolean needsPeers =
        config.state().primaries().stream().anyMatch(master -> master.settings().quorum() > 1);
    List<String> errors = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (Problem warning : config.warnings()) {
      // The supervisor would start, but it could never reach its quorum.
      if (needsPeers
          && warning.directive().equals("tls-replication")
          && config.server().tls().port() == 0) {
        errors.add(warning.toString());
      } else {
        notes.add("warning: " + warning);
      }
    }
    config
        .withoutEffect()
        .forEach(ignored -> notes.add("note: " + ignored + " is accepted but has no effect here"));
    return new ConfigReport(errors, notes, summary(config));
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
