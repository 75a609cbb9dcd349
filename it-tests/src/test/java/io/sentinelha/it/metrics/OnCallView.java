package io.sentinelha.it.metrics;

import static io.sentinelha.it.metrics.Dashboard.FAILOVER;
import static io.sentinelha.it.metrics.Dashboard.FINDINGS;
import static io.sentinelha.it.metrics.Dashboard.PROXIES;
import static io.sentinelha.it.metrics.Dashboard.STATUS;
import static io.sentinelha.it.metrics.Dashboard.SUPERVISORS;
import static io.sentinelha.it.metrics.Dashboard.WRITES;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The alerts and the dashboard's first row.
 *
 * @param alerts the severity of each firing alert, by its name
 * @param tiles the colour and text of each, by its title
 * @param findings the severity and code of each row of the table
 */
record OnCallView(Map<String, String> alerts, Map<String, String> tiles, List<String> findings) {

  private static final String ALERTS = "alerts";

  /** The pattern selects the groups on the dashboard. */
  static OnCallView of(LastingScrape scrape, String groups, Path directory) throws IOException {
    Dashboard dashboard = Dashboard.read();
    Map<String, String> queries = dashboard.queries(groups);
    queries.keySet().retainAll(List.of(STATUS, WRITES, FAILOVER, SUPERVISORS, PROXIES, FINDINGS));
    queries.put(ALERTS, "group by (alertname, severity) (ALERTS{alertstate='firing'})");
    OnCallView view = new OnCallView(new TreeMap<>(), new TreeMap<>(), new ArrayList<>());
    for (LastingScrape.Sample sample : scrape.evaluate(queries, directory)) {
      switch (sample.query()) {
        case ALERTS -> view.alerts.put(sample.label("alertname"), sample.label("severity"));
        case FINDINGS -> view.findings.add(sample.label("severity") + " " + sample.label("code"));
        default ->
            view.tiles.merge(
                sample.query(), dashboard.tile(sample.query(), sample.value()), String::concat);
      }
    }
    return view;
  }
}
