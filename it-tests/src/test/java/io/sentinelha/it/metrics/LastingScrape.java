package io.sentinelha.it.metrics;

import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Evaluates queries and the shipped rules with promtool, as if one scrape of each target lasted.
 */
final class LastingScrape {

  private static final Path RULES = CheckedCommand.ROOT.resolve("deploy/rules.yml");

  /** Longer than any rule waits. Alerts about past events have resolved by then. */
  private static final int MINUTES = 70;

  /** Few steps are cheap, and the rules look back by multiples of this. */
  private static final int STEP_MINUTES = 5;

  private static final Pattern SAMPLE = Pattern.compile("\\{([^{}]*query=\"[^{}]*)} ([^,\\s]+)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  /** One series of the result of the query with this name. */
  record Sample(String query, Map<String, String> labels, double value) {
    String label(String name) {
      return labels.getOrDefault(name, "");
    }
  }

  /** The values in promtool's notation, by series. */
  private final Map<String, String> input = new LinkedHashMap<>();

  static LastingScrape ofSupervisors(List<Integer> ports) throws IOException, InterruptedException {
    LastingScrape all = new LastingScrape();
    for (int port : ports) {
      scrape(port).forEach((series, value) -> all.add(port, series, value));
    }
    return all;
  }

  private static Map<String, Double> scrape(int port) throws IOException, InterruptedException {
    try {
      Map<String, Double> series = new HashMap<>(Scrape.of(port).series());
      series.put("up", 1.0);
      return Collections.unmodifiableMap(series);
    } catch (ConnectException e) {
      return Map.of("up", 0.0);
    }
  }

  private void add(int port, String series, double value) {
    String[] parts = series.split("\\{", 2);
    String labels = parts.length == 1 ? "}" : "," + parts[1];
    // promtool's clock starts at 0.
    double shift = parts[0].endsWith("_timestamp_seconds") ? System.currentTimeMillis() / 1e3 : 0;
    if (Double.isFinite(value)) {
      with(parts[0] + "{job='sentinel-ha',instance='" + port + "'" + labels, value - shift);
    }
  }

  LastingScrape with(String series, double value) {
    return with(series, BigDecimal.valueOf(value).toPlainString() + "+0x" + MINUTES / STEP_MINUTES);
  }

  /** A series that changes or ends. The queries run at its fifteenth value. */
  LastingScrape with(String series, String values) {
    input.put(series, values);
    return this;
  }

  /** Takes the expressions by name. At least one must have a result. */
  List<Sample> evaluate(Map<String, String> queries, Path directory) throws IOException {
    Files.writeString(directory.resolve("queries.yml"), testFile(queries).toString());
    // The file expects no result, so promtool fails with a list of all.
    try {
      throw new AssertionError(
          "no result: "
              + CheckedCommand.run(directory, "promtool", "test", "rules", "queries.yml"));
    } catch (IOException e) {
      List<Sample> samples =
          SAMPLE.matcher(e.toString()).results().map(LastingScrape::sample).toList();
      if (samples.isEmpty() || e.toString().contains(" err:")) {
        throw e;
      }
      return samples;
    }
  }

  private ObjectNode testFile(Map<String, String> queries) throws IOException {
    ObjectNode file =
        JsonNodeFactory.instance.objectNode().put("evaluation_interval", STEP_MINUTES + "m");
    file.putArray("rule_files").add(RULES.toString());
    ObjectNode test = file.putArray("tests").addObject().put("interval", STEP_MINUTES + "m");
    ArrayNode used = test.putArray("input_series");
    String expressions = Files.readString(RULES) + queries.values();
    input.forEach((series, values) -> {
      if (expressions.contains(series.split("\\{", 2)[0])) {
        used.addObject().put("series", series).put("values", values);
      }
    });
    ArrayNode tests = test.putArray("promql_expr_test");
    queries.forEach((name, query) ->
        tests
            .addObject()
            .put("expr", "label_replace(%s, 'query', '%s', '', '')".formatted(query, name))
            .put("eval_time", MINUTES + "m"));
    return file;
  }

  private static Sample sample(MatchResult found) {
    Map<String, String> labels = new TreeMap<>();
    LABEL.matcher(found.group(1)).results().forEach(m -> labels.put(m.group(1), m.group(2)));
    return new Sample(labels.getOrDefault("query", ""), labels, Double.parseDouble(found.group(2)));
  }
}
