package io.sentinelha.cli.client;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.status.TextRemedies;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Completes the remedies of supervisors up to release 1.2.0, which send shell text and no argument
 * lists. Nothing else in the command line edits a command's text.
 *
 * @param reported the options with which the supervisor believes that it is reached
 * @param actual those with which this command reached it
 * @param certificates this command's options for TLS files
 */
record OlderRemedies(String reported, String actual, List<String> certificates) {

  private static final Pattern NODE_WITH_TLS = Pattern.compile("redis-cli -h \\S+ -p \\d+ --tls");

  private static final Pattern NODE_ON_LOOPBACK =
      Pattern.compile("(?:redis-cli -h |--node '?\\[?)" + IpLiteral.LOOPBACK + "[ :\\]]");

  static boolean reachesLoopback(ShellCommand command) {
    return command.arguments().stream()
        .anyMatch(
            a -> a instanceof ShellCommand.Verbatim && NODE_ON_LOOPBACK.matcher(a.typed()).find());
  }

  Remedy of(JsonNode finding) {
    return TextRemedies.read(
        complete(finding.path("remedy").asString("")),
        Optional.ofNullable(finding.path("command").stringValue(null)).map(this::complete),
        finding.path("lastResort").asBoolean(false));
  }

  private String complete(String text) {
    // The look-ahead keeps port 2637 from matching a node's port 26379.
    String reaching =
        reported.isEmpty()
            ? text
            : text.replaceAll(
                Pattern.quote(reported) + "(?!\\d)", Matcher.quoteReplacement(actual));
    String files =
        certificates.stream().map(file -> " " + RemedyCommands.quote(file)).collect(joining());
    return NODE_WITH_TLS.matcher(reaching).replaceAll("$0" + Matcher.quoteReplacement(files));
  }
}
