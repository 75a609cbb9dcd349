package io.sentinelha.cli.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.CliResult;
import io.sentinelha.core.status.FindingCode;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A finding that {@code doctor} has shown, and the ways to follow its remedy. The finding has ended
 * when it is gone, and no new warning has taken its place.
 */
final class Shown {

  /** What the operator does by hand. */
  interface Action {
    void run() throws Exception;
  }

  /** A command ends with the remedy, or where its prose goes on. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?:^|(?<=[:;] ))(?:REDISCLI_AUTH=|sentinel |redis-cli ).*?(?=\\. [A-Z]|; otherwise |; upgrade |$)");

  private static final ObjectMapper JSON = new ObjectMapper();

  private final RemedyGroup group;
  private final FindingCode code;
  private final String text;
  private final Set<String> tolerated = new HashSet<>();
  private String remedy = "";
  private String severity = "";

  /** Waits for a finding whose text or remedy contains this text. */
  Shown(RemedyGroup group, FindingCode code, String text) {
    this.group = group;
    this.code = code;
    this.text = text;
    RemedyGroup.eventually(() -> {
      List<JsonNode> all = findings();
      Optional<JsonNode> found = all.stream().filter(this::isThis).findFirst();
      assertThat(found).as("%s '%s' among %s", code, text, all).isPresent();
      remedy = found.orElseThrow().path("remedy").asString();
      severity = found.orElseThrow().path("severity").asString();
      all.forEach(other -> tolerated.add(other.path("code").asString()));
    });
    // A pause that the case has ordered can be hidden by the fault.
    if (group.hasPaused) {
      tolerated.add(FindingCode.PAUSED.wireName());
    }
    // An unread group would hide the findings about its settings.
    tolerated.remove(FindingCode.NOT_COMPARED.wireName());
  }

  private List<JsonNode> findings() throws IOException {
    CliResult result = group.doctor("--json");
    assertThat(result.out()).as(result.err()).isNotEmpty();
    return JSON.readTree(result.out()).findParents("code");
  }

  private boolean isThis(JsonNode finding) {
    return code.is(finding.path("code").asString())
        && (finding.path("text").asString() + " " + finding.path("remedy").asString())
            .contains(text);
  }

  /** Checks that it changes no exit status. */
  Shown asNote() {
    assertThat(severity).isEqualTo("note");
    return this;
  }

  /** Names the warnings that rightly follow, such as a dead master that is now a dead replica. */
  Shown leaving(FindingCode... next) {
    Stream.of(next).map(FindingCode::wireName).forEach(tolerated::add);
    return this;
  }

  /** Does what these words of the remedy say. */
  Shown step(String words, Action action) throws Exception {
    assertThat(remedy).contains(words);
    action.run();
    return this;
  }

  /** The last step. */
  void follow(String words, Action action) throws Exception {
    step(words, action).awaitEnd();
  }

  /** The printed command that contains this text; the last one if several do. */
  String command(String part) {
    List<String> found =
        COMMAND
            .matcher(remedy)
            .results()
            .map(match -> match.group())
            .filter(line -> line.contains(part))
            .toList();
    assertThat(found).as("a command with '%s' in: %s", part, remedy).isNotEmpty();
    return found.get(found.size() - 1);
  }

  /** Pastes the remedy's last command. */
  void paste() throws Exception {
    paste("");
  }

  void paste(String part) throws Exception {
    type(command(part)).awaitEnd();
  }

  /** Pastes the command that has this placeholder, with a value in its place. */
  void fillIn(String placeholder, String value) throws Exception {
    type(command(placeholder).replace(placeholder, value)).awaitEnd();
  }

  Shown type(String line) throws Exception {
    Shell.run(line, group.directory);
    return this;
  }

  void awaitEnd() {
    RemedyGroup.eventually(() ->
        assertThat(findings())
            .filteredOn(other -> isThis(other) || isNewFault(other))
            .as("after following %s: %s", code, remedy)
            .isEmpty());
    group.ended.add(code);
  }

  private boolean isNewFault(JsonNode finding) {
    return finding.path("severity").asString().matches("critical|warning")
        && !tolerated.contains(finding.path("code").asString());
  }
}
