package io.sentinelha.cli.control;

import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.cli.base.ConnectionOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code set} command: sends SENTINEL SET to one supervisor or to all of them. */
@Command(
    name = "set",
    description = {
      "Changes and saves settings of a monitored master.",
      "",
      "In a supervisor cluster the change reaches all members. Otherwise each"
          + " supervisor has its own settings, so you usually want --all."
    },
    footer = {
      "  sentinel set --all mymaster quorum 2",
      "  sentinel set --all mymaster down-after-milliseconds 2000 parallel-syncs 2"
    })
public final class SetCommand extends ClientCommand {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final String OK = "OK";

  @Parameters(index = "0", paramLabel = "NAME", description = "The master's name.")
  private String name = "";

  @Parameters(
      index = "1..*",
      arity = "2..*",
      paramLabel = "SETTING VALUE...",
      hideParamSyntax = true,
      description = "Settings and values, as for SENTINEL SET.")
  private List<String> settings = new ArrayList<>();

  @Option(names = "--all", description = "Apply to every supervisor of the master.")
  private boolean all;

  @Override
  public Integer call() {
    List<String> request = Stream.concat(Stream.of("SET", name), settings.stream()).toList();
    List<ConnectionOptions> peers = all ? target.peers(name) : List.of();
    Map<String, String> answers = new LinkedHashMap<>();
    // If the first supervisor rejects the change, the others are not tried.
    answers.put(target.address(), target.request(TIMEOUT, request).text());
    peers.forEach(peer -> answers.put(peer.address(), answer(peer, request)));
    target.print(
        out(),
        "SetList",
        answers.entrySet().stream()
            .map(a -> Map.of("supervisor", a.getKey(), "answer", a.getValue()))
            .toList(),
        List.of("supervisor", "answer"));
    if (!answers.values().stream().allMatch(OK::equals)) {
      throw new CommandFailedException(
          CommandFailedException.FAILED,
          "not every supervisor applied the change; repeat it for those that are down."
              + " Redis Sentinel rejects settings that only Sentinel HA has");
    }
    return 0;
  }

  private static String answer(ConnectionOptions peer, List<String> request) {
    try {
      return peer.request(TIMEOUT, request).text();
    } catch (CommandFailedException e) {
      return e.text();
    }
  }
}
