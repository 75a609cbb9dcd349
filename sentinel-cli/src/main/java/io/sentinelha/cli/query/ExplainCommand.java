package io.sentinelha.cli.query;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.EscapingWriter;
import io.sentinelha.cli.client.JsonReplies;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.query.MergedFailoverRecords.SupervisorRecord;
import io.sentinelha.core.history.FailoverHistory;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code explain} command: collects all supervisors' records of a failover and prints them. */
@Command(
    name = "explain",
    description = {
      "Explains a past failover: its timeline, the votes, why the replica was chosen,"
          + " the duration of each phase, and any lost writes.",
      "",
      "Merges the records of the contacted supervisor and all its peers, and lists"
          + " those that have none. NAME may be omitted if only one master is monitored, or one is down."
    },
    exitCodeList = {
      "1:failed, or there is no record of that failover; see standard error",
      ClientCommand.NO_SUCH_MASTER
    },
    footer = {
      "  sentinel explain                         the last failover of the only master",
      "  sentinel explain mymaster:7              an ID from 'sentinel history'",
      "  sentinel explain mymaster --failover 7 -p 26379"
    })
public final class ExplainCommand extends ClientCommand {

  private static final Pattern ID = Pattern.compile("(.+):(\\d+|restart-\\w+)");

  @Mixin private MasterName.Filter filter = new MasterName.Filter();

  @Option(
      names = "--failover",
      paramLabel = "ID",
      description = "Failover ID from 'sentinel history', or its epoch (default: the latest).")
  private Optional<String> failover = Optional.empty();

  @Option(
      names = "--details",
      description = "Print the full report instead of a one-screen summary.")
  private boolean details;

  private final List<SupervisorRecord> records = new ArrayList<>();
  private final Map<String, String> silent = new LinkedHashMap<>();

  @Override
  public Integer call() {
    Optional<String> master = filter.get();
    Optional<String> owner = master.filter(any -> failover.isEmpty()).flatMap(this::masterOfId);
    if (owner.isPresent()) {
      failover = master;
      master = owner;
    }
    CurrentOutages outages = CurrentOutages.at(target, master, spec);
    String name =
        master
            .or(() -> outages.problems().stream().map(DiagnosticFinding::master).findFirst())
            .orElseGet(() -> onlyOne(target.masters()));
    fetchRecord(target, name, failover);
    if (failover.isEmpty()) {
      preferTheAttemptThatWon(name);
    }
    List<SupervisorClient> others = target.peers(name);
    Optional<String> id = failover.or(() -> records.stream().findFirst().map(SupervisorRecord::id));
    others.forEach(other -> tryFetchRecord(other, name, id));
    if (!wantsJson()) {
      outages.print(out(), hasColours());
      outages.printTimelines(new EscapingWriter(out()));
    }
    if (records.isEmpty() && failover.isEmpty() && !outages.masters().isEmpty()) {
      printResult(
          "No failover has been attempted.",
          "FailoverExplanation",
          Map.of("accounts", List.of(), "outages", outages.masters()));
      return 0;
    }
    MergedFailoverRecords explanation = explain(name);
    if (wantsJson()) {
      Map<String, Object> document = ResultPrinter.document("FailoverExplanation");
      document.put("id", explanation.id());
      document.put(
          "accounts",
          explanation.records().stream().map(source -> source.account().json()).toList());
      document.put("silent", silent);
      document.put("outages", outages.masters());
      ResultPrinter.json(out(), document);
    } else {
      PrintWriter out = new EscapingWriter(out());
      String outcome = explanation.end().account().outcome();
      if (failover.isEmpty() && !List.of("switched", "under-way").contains(outcome)) {
        lastSwitch(name).ifPresent(entry -> ExplanationFormatter.referTo(out, entry));
      }
      ExplanationFormatter.print(out, explanation, details);
    }
    return 0;
  }

  /** A later attempt to replace the same master was a rival of the failover that took effect. */
  private void preferTheAttemptThatWon(String name) {
    records.stream()
        .findFirst()
        .map(SupervisorRecord::account)
        .filter(newest -> !List.of("switched", "under-way").contains(newest.outcome()))
        .flatMap(
            newest -> lastSwitch(name).filter(won -> newest.from().equals(won.get("old-address"))))
        .ifPresent(won -> {
          records.clear();
          fetchRecord(target, name, Optional.ofNullable(won.get("id")));
        });
  }

  /** The master in a failover's ID. A master's own name may look like an ID, and comes first. */
  private Optional<String> masterOfId(String argument) {
    Matcher id = ID.matcher(argument);
    return id.matches() && !target.masters().contains(argument)
        ? Optional.of(id.group(1))
        : Optional.empty();
  }

  /** The history's last change of master, which re-elections and aborted attempts may follow. */
  private Optional<Map<String, String>> lastSwitch(String name) {
    String all = Integer.toString(FailoverHistory.Bounds.DEFAULT.perMaster());
    try {
      return target.request("HISTORY", name, "COUNT", all).maps().stream()
          .filter(entry -> "switched".equals(entry.get("outcome")))
          .findFirst();
    } catch (CommandFailedException e) {
      return Optional.empty(); // The user may be allowed to run EXPLAIN alone.
    }
  }

  private static String onlyOne(List<String> names) {
    if (names.isEmpty()) {
      throw new CommandFailedException("the supervisor monitors no master");
    }
    if (names.size() > 1) {
      throw new CommandFailedException(
          CommandFailedException.USAGE_ERROR,
          "several masters are monitored; name one: " + String.join(", ", names));
    }
    return names.get(0);
  }

  private void fetchRecord(SupervisorClient supervisor, String name, Optional<String> id) {
    String address = supervisor.address();
    String[] request =
        Stream.concat(Stream.of("EXPLAIN", name), id.stream()).toArray(String[]::new);
    String account = supervisor.request(request).text();
    if (account.isEmpty()) {
      silent.put(address, "it does not know this failover");
      return;
    }
    records.add(
        new SupervisorRecord(address, JsonReplies.read(account, FailoverRecord.class, address)));
  }

  private void tryFetchRecord(SupervisorClient supervisor, String name, Optional<String> id) {
    try {
      fetchRecord(supervisor, name, id);
    } catch (CommandFailedException e) {
      silent.put(supervisor.address(), e.text());
    }
  }

  private MergedFailoverRecords explain(String name) {
    if (records.isEmpty()) {
      throw new CommandFailedException(
          "no failover of "
              + name
              + failover.map(id -> " with the id " + id).orElse("")
              + " is on record; see 'sentinel history'");
    }
    // If the first supervisor had no record, each peer sent its newest, and those may differ.
    String id =
        records.stream().max(Comparator.comparingLong(w -> w.account().epoch())).orElseThrow().id();
    List<SupervisorRecord> same = records.stream().filter(w -> w.id().equals(id)).toList();
    records.stream()
        .filter(w -> !same.contains(w))
        .forEach(w -> silent.put(w.address(), "it does not know this failover"));
    return new MergedFailoverRecords(id, same, silent);
  }
}
