package io.sentinelha.it.checker.standby;

import io.sentinelha.it.checker.JsonOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The warnings and critical findings in a site's status that concern the standby or its source. */
record SiteFindings(List<JsonNode> all) {

  static SiteFindings parse(String status) throws IOException {
    List<JsonNode> all = new ArrayList<>();
    for (JsonNode finding : JsonOutput.parse(status).path("masters").path(0).path("findings")) {
      if (!finding.path("severity").asString("").equals("advice")
          && finding.path("code").asString("").matches(".*(standby|source|primaries).*")) {
        all.add(finding);
      }
    }
    return new SiteFindings(all);
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  SiteFindings critical() {
    return new SiteFindings(
        all.stream().filter(f -> f.path("severity").asString("").equals("critical")).toList());
  }

  /** The printed command that copies the source again, without its connection options. */
  Optional<List<String>> resyncCommand() {
    return all.stream()
        .flatMap(finding -> finding.findValues("arguments").stream())
        .map(SiteFindings::words)
        .filter(
            words -> String.join(" ", words).matches("sentinel standby (?!promote|switchover).*"))
        .map(words -> words.subList(1, words.size()))
        .findFirst();
  }

  private static List<String> words(JsonNode arguments) {
    List<String> words = new ArrayList<>();
    for (JsonNode argument : arguments) {
      if (argument.isString()) {
        words.add(argument.asString(""));
      }
    }
    return words;
  }

  @Override
  public String toString() {
    return isEmpty()
        ? "OK"
        : all.stream()
            .map(f -> f.path("code").asString("") + ": " + f.path("text").asString(""))
            .collect(Collectors.joining("; "));
  }
}
