package io.sentinelha.it.checker.standby;

import static io.sentinelha.it.checker.RuleViolation.require;

import io.sentinelha.it.checker.commands.OperatorShell;
import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import io.sentinelha.it.standby.SiteRelay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A source and its standby, with their clients and their operator's shell.
 *
 * @param harms what the standby has cost the source; it fails the run only at its end
 */
record SitePair(
    CheckedSite source,
    CheckedSite standby,
    Optional<SiteRelay> relay,
    ClientModel clients,
    Path launcher,
    Consumer<String> log,
    Set<String> harms) {

  private static final int USAGE_ERROR = 2;

  void noteHarmUnless(boolean isHarmless, String harm) {
    if (!isHarmless && harms.add(harm)) {
      log.accept("violation: " + harm);
    }
  }

  SitePair reversed() {
    return new SitePair(standby, source, Optional.empty(), clients, launcher, log, harms);
  }

  /** Starts the standby's proxy with a link to the source's master, or to its Sentinels. */
  void link(boolean namesServer) throws IOException, InterruptedException {
    List<Integer> ports =
        CheckedSite.ports(namesServer ? List.of(source.master()) : source.supervisors);

    List<Integer> relayed =
        relay.map(way -> ports.stream().map(way::portFor).toList()).orElse(ports);
    // A profile must name a lone server as the link does.
    source.configs.writeProfile(source.profile(), namesServer ? relayed : ports);
    standby.proxy.stop();
    standby.configs.writeProxy(
        standby.proxy,
        CheckedSite.ports(standby.supervisors),
        source.configs.asSource(relayed, namesServer));
    standby.proxy.start();
    awaitSurvey();
  }

  void awaitSurvey() throws InterruptedException {
    Eventually.holds(() ->
        require(
            !standby.standbyStatus("source-address").isEmpty(),
            "the link does not find the source: " + standby.standbyStatus("source-problem")));
  }

  /** Runs a subcommand of {@code sentinel standby} at the standby. */
  CommandResult attempt(String line) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(("standby " + line).split(" ")));
    words.add(2, SiteConfigs.NAME);
    if (!line.matches("switchover.*|follow( --dry-run)?")) {
      return attempt(standby, words);
    }
    CommandResult result =
        attempt(
            standby,
            Stream.concat(
                    words.stream(), Stream.of("--source-profile", source.profile().toString()))
                .toList());
    // In release 1.3.0, follow lacks that option.
    return result.status() == USAGE_ERROR ? attempt(standby, words) : result;
  }

  CommandResult attempt(CheckedSite site, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(arguments);
    if (words.contains("follow") && !words.contains("--timeout")) {
      words.addAll(List.of("--timeout", "90s"));
    }
    try (OperatorShell shell =
        new OperatorShell(
            launcher,
            site.directory,
            line -> log.accept(site.directory.getFileName() + " " + line))) {
      CommandResult result = shell.run(words);
      require(!result.output().contains(SiteConfigs.SECRET), "the command prints a password");
      return result;
    }
  }

  /** Requires success, and returns the output. */
  String run(String line) throws IOException, InterruptedException {
    return succeeded(attempt(line));
  }

  static String succeeded(CommandResult result) {
    require(result.status() == 0, "a command that should work fails: " + result.output().strip());
    return result.output();
  }
}
