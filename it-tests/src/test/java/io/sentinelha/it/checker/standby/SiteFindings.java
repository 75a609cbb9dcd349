package io.sentinelha.it.checker.standby;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The warnings and critical findings in a site's status that concern the standby or its source. */
record SiteFindings(List<JsonNode> all) {

  private static final ObjectMapper JSON = new ObjectMapper();

  static SiteFindings parse(String status) throws IOException {
    List<JsonNode> all = new ArrayList<>();
    for (JsonNode finding : JSON.readTree(status).path("masters").path(0).path("findings")) {
      if (!finding.path("severity").asText().equals("advice")
          && finding.path("code").asText().matches(".*(standby|source|primaries).*")) {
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
        all.stream().filter(f -> f.path("severity").asText().equals("critical")).toList());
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
      if (argument.isTextual()) {
        words.add(argument.asText());
      }
    }
    return words;
  }

  @Override
  public String toString() {
    return isEmpty()
        ? "OK"
        : all.stream()
            .map(f -> f.path("code").asText() + ": " + f.path("text").asText())
            .collect(Collectors.joining("; "));
  }
}
