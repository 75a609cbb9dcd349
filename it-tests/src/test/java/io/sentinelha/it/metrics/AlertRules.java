package io.sentinelha.it.metrics;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Evaluates the shipped rules with promtool, as if one scrape of each supervisor had lasted. */
final class AlertRules {

  private static final Path RULES = CheckedCommand.ROOT.resolve("deploy/rules.yml");

  /** Longer than any rule waits. Alerts about past events have resolved by then. */
  private static final int MINUTES = 70;

  /** Few steps are cheap, and the rules look back by multiples of this. */
  private static final int STEP_MINUTES = 5;

  private static final Pattern ALERT = Pattern.compile("alertname=\"(\\w+)\", severity=\"(\\w+)\"");

  private AlertRules() {}

  /** The severity of each firing alert, by its name. */
  static Map<String, String> firing(List<Integer> ports, Path directory)
      throws IOException, InterruptedException {
    ObjectNode file =
        JsonNodeFactory.instance.objectNode().put("evaluation_interval", STEP_MINUTES + "m");
    file.putArray("rule_files").add(RULES.toString());
    ObjectNode test = file.putArray("tests").addObject().put("interval", STEP_MINUTES + "m");
    ArrayNode input = test.putArray("input_series");
    for (int port : ports) {
      addTarget(input, port);
    }
    test.putArray("promql_expr_test")
        .addObject()
        .put("expr", "group by (alertname, severity) (ALERTS{alertstate='firing'})")
        .put("eval_time", MINUTES + "m");
    Files.writeString(directory.resolve("alerts.yml"), file.toString());

    // The file expects no alert, so promtool fails with a list of those that fire.
    Map<String, String> firing = new TreeMap<>();
    try {
      CheckedCommand.run(directory, "promtool", "test", "rules", "alerts.yml");
    } catch (IOException e) {
      ALERT.matcher(e.toString()).results().forEach(m -> firing.put(m.group(1), m.group(2)));
      if (firing.isEmpty()) {
        throw e;
      }
    }
    return firing;
  }

  private static void addTarget(ArrayNode input, int port)
      throws IOException, InterruptedException {
    String rules = Files.readString(RULES);
    for (Map.Entry<String, Double> sample : scrape(port).entrySet()) {
      String[] parts = sample.getKey().split("\\{", 2);
      if (!rules.contains(parts[0])) {
        continue;
      }
      String labels = parts.length == 1 ? "}" : "," + parts[1];
      // promtool's clock starts at 0.
      double shift = parts[0].endsWith("_timestamp_seconds") ? System.currentTimeMillis() / 1e3 : 0;
      String value = BigDecimal.valueOf(sample.getValue() - shift).toPlainString();
      input
          .addObject()
          .put("series", parts[0] + "{job='sentinel-ha',instance='" + port + "'" + labels)
          .put("values", value + "+0x" + MINUTES / STEP_MINUTES);
    }
  }

  private static Map<String, Double> scrape(int port) throws IOException, InterruptedException {
    try {
      Map<String, Double> series = new HashMap<>(Scrape.of(port).series());
      series.put("up", 1.0);
      return series;
    } catch (ConnectException e) {
      return Map.of("up", 0.0);
    }
  }
}
