package io.sentinelha.cli.query;

import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.Terminal;
import io.sentinelha.core.engine.TextValidator;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Prints failovers as a table or, if that does not fit the terminal, as one paragraph each. */
record HistoryFormatter(PrintWriter out, Terminal terminal) {

  private static final String ORDERED_BY = "ordered-by";
  private static final List<String> COLUMNS =
      List.of(
          "id began outcome cause old-address new-address outage-ms loss lost-bytes-at-least standing reason"
              .split(" "));

  void print(List<Map<String, String>> entries) {
    StringWriter table = new StringWriter();
    boolean hasOrders = entries.stream().anyMatch(entry -> entry.containsKey(ORDERED_BY));
    List<String> columns =
        Stream.concat(COLUMNS.stream(), Stream.of(ORDERED_BY).filter(_ -> hasOrders)).toList();
    ResultPrinter.table(new PrintWriter(table), columns, entries);
    if (table.toString().lines().allMatch(line -> line.length() <= terminal.width())) {
      table.toString().lines().forEach(out::println);
    } else {
      entries.forEach(this::paragraph);
    }
  }

  private void paragraph(Map<String, String> entry) {
    UnaryOperator<String> field = name -> TextValidator.printable(entry.getOrDefault(name, ""));
    terminal.println(
        out, String.join("  ", field.apply("id"), field.apply("began"), field.apply("outcome")));
    String to = field.apply("new-address");
    String outage = field.apply("outage-ms");
    line("master", field.apply("old-address") + (to.isEmpty() ? "" : " -> " + to));
    line("cause", field.apply("cause"));
    line("by", field.apply(ORDERED_BY));
    line("outage", outage.isEmpty() ? "" : outage + " ms");
    line("lost", loss(field.apply("loss"), field.apply("lost-bytes-at-least")));
    line("reason", field.apply("reason"));
  }

  private static String loss(String certainty, String bytes) {
    return switch (certainty) {
      case "exact" -> bytes.equals("0") ? "nothing" : bytes + " bytes";
      case "at-least" -> "at least " + bytes + " bytes";
      default -> certainty;
    };
  }

  private void line(String label, String value) {
    if (value.isEmpty()) {
      return;
    }
    String margin = String.format("  %-8s", label);
    for (String line : terminal.wrap(value, margin.length())) {
      out.println(margin + line);
      margin = " ".repeat(margin.length());
    }
  }
}
