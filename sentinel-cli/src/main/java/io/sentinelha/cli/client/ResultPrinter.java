package io.sentinelha.cli.client;

import io.sentinelha.core.engine.TextValidator;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Prints command results as text tables or as JSON. */
public final class ResultPrinter {

  private ResultPrinter() {}

  /** Prints a formatted line. Unlike printf with %n, this works with a {@link EscapingWriter}. */
  @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not a dependency.
  public static void line(PrintWriter out, String format, Object... values) {
    out.println(String.format(Locale.ROOT, format, values));
  }

  public static void json(PrintWriter out, String kind, List<?> items) {
    json(out, kind, Map.of("items", items));
  }

  /** Prints a versioned document of the given kind, with its fields sorted by name. */
  public static void json(PrintWriter out, String kind, Map<String, ?> fields) {
    Map<String, Object> document = document(kind);
    document.putAll(new TreeMap<>(fields));
    json(out, document);
  }

  /** Starts a versioned document, which keeps further fields in the order of their insertion. */
  public static Map<String, Object> document(String kind) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("apiVersion", "v1");
    document.put("kind", kind);
    return document;
  }

  public static void json(PrintWriter out, Object document) {
    JsonMapper mapper = JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
    out.println(mapper.writeValueAsString(document));
  }

  /** Prints a table whose columns are as wide as their widest cell. */
  public static void table(PrintWriter out, List<String> columns, List<Map<String, String>> items) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(columns.stream().map(c -> c.toUpperCase(Locale.ROOT)).toList());
    for (Map<String, String> item : items) {
      rows.add(
          columns.stream().map(c -> TextValidator.printable(item.getOrDefault(c, "-"))).toList());
    }
    int[] widths = new int[columns.size()];
    for (List<String> row : rows) {
      Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length()));
    }
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        line.append(row.get(i))
            .append(" ".repeat(Math.max(1, widths[i]) - row.get(i).length() + 2));
      }
      out.println(line.toString().stripTrailing());
    }
  }
}
