package io.sentinelha.cli.query;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.cli.client.Terminal;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code history} command: lists the failovers that a supervisor has on record. */
@Command(
    name = "history",
    description = {
      "Lists a supervisor's recorded failovers, newest first, and restarts in which a"
          + " master lost data.",
      "",
      "LOSS says how reliable LOST-BYTES-AT-LEAST is: exact, at-least or unknown.",
      "",
      "OUTAGE-MS runs from the old master's last valid reply until the new master was"
          + " announced. As in 'sentinel explain', the times are the leader's if it"
          + " answers, and UTC."
          + " STANDING is the contacted supervisor's role in the failover."
    },
    footer = {"  sentinel history -p 26379", "  sentinel history mymaster --json"})
public final class HistoryCommand extends ClientCommand {

  @Mixin private MasterName.Filter filter = new MasterName.Filter();

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Maximum entries per master (default: ${DEFAULT-VALUE}).")
  private int count = 20;

  @Option(
      names = "--all",
      description = "Also list the elections in which a lossless group kept its master.")
  private boolean all;

  @Override
  public Integer call() {
    Optional<String> master = filter.get();
    if (count < 1) {
      throw usageError("--count must be at least 1: got " + count);
    }
    List<String> names = master.map(List::of).orElseGet(target::masters);
    Map<String, List<Map<String, String>>> own = new LinkedHashMap<>();
    try (SupervisorConnection session = target.open()) {
      for (String name : names) {
        own.put(name, session.request(request(name)).maps());
      }
    }
    List<List<Map<String, String>>> lists = PeerHistories.merge(target, own, this::request);
    PrintWriter out = out();
    if (wantsJson()) {
      ResultPrinter.json(out, "FailoverList", newestFirst(lists));
      return 0;
    }
    CurrentOutages.at(target, master, spec).print(out, hasColours());
    List<Map<String, String>> entries =
        newestFirst(lists.stream().map(HistoryCommand::rivalsByEpoch).toList());
    if (entries.isEmpty()) {
      out.println("no failovers on record");
    } else {
      new HistoryFormatter(out, Terminal.current()).print(entries);
    }
    return 0;
  }

  private List<String> request(String name) {
    Stream<String> words = Stream.of("HISTORY", name, "COUNT", Integer.toString(count));
    return Stream.concat(words, Stream.of("ALL").filter(_ -> all)).toList();
  }

  /**
   * A supervisor can learn of a failover after rival attempts in later epochs. Only those change
   * places with it, because epochs start again when a supervisor loses its state.
   */
  private static List<Map<String, String>> rivalsByEpoch(List<Map<String, String>> entries) {
    List<Map<String, String>> sorted = new ArrayList<>(entries);
    for (int i = 1; i < sorted.size(); i++) {
      if (isLaterRival(sorted.get(i), sorted.get(i - 1))) {
        Collections.swap(sorted, i, i - 1);
      }
    }
    return sorted;
  }

  private static boolean isLaterRival(Map<String, String> attempt, Map<String, String> failover) {
    return "switched".equals(failover.get("outcome"))
        && "aborted".equals(attempt.get("outcome"))
        && Objects.equals(attempt.get("old-address"), failover.get("old-address"))
        && PeerHistories.number(attempt.getOrDefault("epoch", ""))
            > PeerHistories.number(failover.getOrDefault("epoch", ""));
  }

  private record Dated(Instant end, Map<String, String> fields) {}

  /** Merges the lists of several masters by end time, and keeps the order within each list. */
  public static List<Map<String, String>> newestFirst(List<List<Map<String, String>>> lists) {
    List<Dated> all = new ArrayList<>();
    for (List<Map<String, String>> list : lists) {
      Deque<Dated> dated = new ArrayDeque<>();
      Instant latest = Instant.MIN;
      for (int i = list.size() - 1; i >= 0; i--) {
        // Some attempts have no duration, but none ended before its predecessor.
        Instant end = end(list.get(i));
        latest = end.isAfter(latest) ? end : latest;
        dated.push(new Dated(latest, list.get(i)));
      }
      all.addAll(dated);
    }
    all.sort(Comparator.comparing(Dated::end).reversed());
    return all.stream().map(Dated::fields).toList();
  }

  /** Estimates the end time. The outage starts at the last valid reply, before "began". */
  private static Instant end(Map<String, String> fields) {
    try {
      return Instant.parse(fields.getOrDefault("began", ""))
          .minusMillis(millis(fields, "detection-ms"))
          .plusMillis(millis(fields, "outage-ms"));
    } catch (DateTimeParseException e) {
      return Instant.MIN;
    }
  }

  private static long millis(Map<String, String> fields, String name) {
    String value = fields.getOrDefault(name, "");
    return value.matches("\\d{1,15}") && !fields.getOrDefault("outage-ms", "").isEmpty()
        ? Long.parseLong(value)
        : 0;
  }
}
