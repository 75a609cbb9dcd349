package io.sentinelha.server.memory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.engine.TestEngine;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Generates requests with large arguments and results from the command table.
 *
 * @param heap the server's heap in bytes
 * @param elementBytes the size of the elements that fill it
 */
record LargeRequests(long heap, int elementBytes) {

  /** Their arguments name another server, so they get only the requests in the resource. */
  private static final Set<String> CONNECTING = Set.of("migrate", "replicaof", "slaveof");

  /** They transfer a snapshot, which the test's full sync covers. */
  private static final Set<String> REPLICATING = Set.of("sync", "psync", "replication|fetch");

  static List<String> written() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(LargeRequests.class.getResourceAsStream("requests.txt"))) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .toList();
    }
  }

  static List<String> generated() throws IOException {
    List<String> written = written();
    return new TestEngine(TestEngine.allFamilies())
        .engine.commands().all().stream()
            .flatMap(command -> Stream.concat(Stream.of(command), command.subcommands().stream()))
            .filter(command -> !REPLICATING.contains(command.fullName()))
            .flatMap(command -> forms(command, written))
            .distinct()
            .toList();
  }

  private static Stream<String> forms(Command command, List<String> written) {
    String name = command.fullName().replace('|', ' ');
    if (command.has(CommandFlag.BLOCKING) || CONNECTING.contains(name)) {
      assertThat(written).as("requests.txt").anyMatch(line -> line.startsWith(name + " "));
      return Stream.of();
    }
    // Replacing or removing the large value shows little, and costs filling the server again.
    boolean discards =
        command.keys().stream()
                .limit(1)
                .anyMatch(key -> key.flags().contains("OW") || key.flags().contains("RM"))
            || name.matches("set|rename.*|p?expire(at)?");
    String start = command.keys().isEmpty() ? name : name + (discards ? " result" : " big");
    int missing = Math.abs(command.arity()) - start.split(" ").length;
    int some = command.arity() < 0 ? Math.max(1, missing) : missing;
    List<String> forms = new ArrayList<>(List.of(start + " <large>".repeat(some)));
    if (command.arity() < 0) {
      forms.add(start + (command.keys().isEmpty() ? " <many:word>" : " <numbers>"));
    }
    if (!command.keys().isEmpty() && some > 0) {
      forms.add(start + " 0".repeat(some - 1) + " <half>");
      forms.add(name + " result" + " big".repeat(some));
    }
    return forms.stream();
  }

  String member(long number) {
    return number + "x".repeat(elementBytes);
  }

  List<String> expand(String template) {
    int many = 2 * (int) (heap / 600 / Math.max(200, elementBytes));
    List<String> words = new ArrayList<>();
    for (String word : template.split(" ")) {
      switch (word) {
        case "<large>" -> words.add("L".repeat((int) (heap / 400)));
        case "<all>" -> words.add("1000000000");
        case "<quarter>" -> words.add(Long.toString(heap / 4));
        case "<half>" -> words.add(Long.toString(heap / 3 / (elementBytes + 50)));
        case "<n>" -> words.add(Integer.toString(many));
        case "<first>" -> words.add(member(1));
        case "<numbers>" -> LongStream.rangeClosed(1, many).forEach(i -> words.add("" + i));
        case "<members>" -> LongStream.rangeClosed(1, many).forEach(i -> words.add(member(i)));
        default ->
            words.addAll(
                word.startsWith("<many:")
                    ? Collections.nCopies(1000, word.substring(6, word.length() - 1))
                    : List.of(word.replace("\\s", " ")));
      }
    }
    return words;
  }
}
