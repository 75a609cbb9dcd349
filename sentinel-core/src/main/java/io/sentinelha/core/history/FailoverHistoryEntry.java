package io.sentinelha.core.history;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One failover attempt in the history, rendered as JSON.
 *
 * @param summary the fields shown in a list
 * @param offset wall-clock time minus engine time, fixed when the attempt was first recorded
 * @param earlier the record loaded from the file, if the attempt predates this process
 * @param json the whole record, on one line
 */
record FailoverHistoryEntry(
    String id,
    String master,
    Map<String, String> summary,
    long offset,
    Optional<ObjectNode> earlier,
    String json) {

  /** The cause in the record of a supervisor that did not see the master fail. */
  static final String UNSEEN = "unseen";

  static final String ORDERED_BY = "orderedBy";

  static final String UNDER_WAY = "under-way";

  static FailoverHistoryEntry of(ObjectNode json, long offset, Optional<ObjectNode> earlier) {
    String id = text(json.path("id"));
    String master = text(json.path("primary"));
    return new FailoverHistoryEntry(id, master, summary(json), offset, earlier, json.toString());
  }

  /**
   * An entry loaded from the file. An unfinished attempt is marked as interrupted.
   *
   * @throws IOException if it is not a failover record
   */
  static FailoverHistoryEntry loaded(ObjectNode json) throws IOException {
    if (!json.path("id").isString() || !json.path("primary").isString()) {
      throw new IOException("a failover record has no id or no master name");
    }
    JsonNode timeline = json.path("timeline");
    if (!timeline.isMissingNode() && !timeline.isArray()) {
      throw new IOException(
          "the failover record " + text(json.path("id")) + " has an invalid timeline");
    }
    if (json.path("outcome").asString("").equals(UNDER_WAY)) {
      json.put("outcome", "interrupted");
      json.put("reason", "this supervisor stopped before the failover ended");
    }
    return of(json, 0, Optional.of(json.deepCopy()));
  }

  Map<String, String> summaryWithMaster() {
    Map<String, String> fields = new LinkedHashMap<>(Map.of("master", master));
    fields.putAll(summary);
    return fields;
  }

  /** Whether a lossless group has only confirmed its master, as it does whenever a server joins. */
  boolean isReelection() {
    String cause = summary.getOrDefault("cause", "");
    String outcome = summary.getOrDefault("outcome", "");
    return cause.equals("no-term")
        ? !outcome.equals("switched")
        : cause.equals(UNSEEN) && outcome.equals("kept");
  }

  ObjectNode tree() {
    return new JsonMapper().readValue(json, ObjectNode.class);
  }

  /** A copy that also has what only the initiator of the attempt has recorded. */
  FailoverHistoryEntry completedBy(JsonNode other) {
    ObjectNode whole = tree();
    String cause = other.path("cause").asString("");
    if (whole.path("cause").asString("").equals(UNSEEN) && cause.matches("[a-z-]{1,30}")) {
      whole.put("cause", cause);
    }
    if (!whole.has(ORDERED_BY) && other.path(ORDERED_BY).isString()) {
      whole.set(ORDERED_BY, other.path(ORDERED_BY));
    }
    if (whole.path("candidates").isEmpty() && other.path("candidates").isArray()) {
      whole.set("candidates", other.path("candidates"));
    }
    if (whole.path("reason").asString("").isEmpty()
        && whole.path("outcome").equals(other.path("outcome"))) {
      whole.put("reason", other.path("reason").asString(""));
    }
    return of(whole, offset, earlier);
  }

  /** Whether it was loaded from the file. */
  boolean isLoaded() {
    return earlier.isPresent();
  }

  /**
   * Whether a new record continues this interrupted attempt. An epoch can also recur after a
   * configuration is restored from a backup; that is a different attempt.
   */
  boolean isContinuedBy(ObjectNode update) {
    return earlier
        .filter(loaded -> loaded.path("from").equals(update.path("from")))
        .filter(loaded -> loaded.path("outcome").asString("").equals("interrupted"))
        .isPresent();
  }

  /** Merges a new record into the loaded one, keeping the loaded votes and replica verdicts. */
  FailoverHistoryEntry continuedBy(ObjectNode update, long newOffset) {
    ObjectNode whole = earlier.orElseThrow().deepCopy();
    // Each new record is complete, so append it to the loaded timeline, not to the last merge.
    ArrayNode timeline = whole.withArray("timeline").deepCopy();
    update.withArray("timeline").forEach(timeline::add);
    for (String field : List.of("outcome", "reason", "to", "loss", "leader")) {
      JsonNode value = update.path(field);
      if (value.isString() || !value.isEmpty()) {
        whole.set(field, value);
      }
    }
    whole.set("timeline", timeline);
    return of(whole, newOffset, earlier);
  }

  private static Map<String, String> summary(JsonNode json) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("id", text(json.path("id")));
    fields.put("epoch", text(json.path("epoch")));
    fields.put("began", began(json.path("timeline")));
    fields.put("cause", text(json.path("cause")));
    fields.put("outcome", text(json.path("outcome")));
    fields.put("reason", text(json.path("reason")));
    fields.put("old-address", text(json.path("from")));
    fields.put("new-address", json.path("to").asString(""));
    fields.put("standing", text(json.path("standing")));
    fields.put("leader", json.path("leader").asString(""));
    fields.put("outage-ms", json.path("outageMillis").asString(""));
    json.path("phaseMillis")
        .properties()
        .forEach(phase -> fields.put(phase.getKey() + "-ms", text(phase.getValue())));
    fields.put("loss", json.path("loss").path("certainty").asString(""));
    fields.put("lost-bytes-at-least", json.path("loss").path("atLeastBytes").asString(""));
    json.path(ORDERED_BY).stringValueOpt().ifPresent(who -> fields.put("ordered-by", who));
    return Collections.unmodifiableMap(fields);
  }

  /** Lists show a null value as "null", and an absent one as the empty string. */
  private static String text(JsonNode value) {
    return value.isNull() ? "null" : value.asString("");
  }

  /** The first attempt begins with the outage, a retry with its election. */
  static String began(JsonNode timeline) {
    boolean followsAnother = false;
    for (JsonNode moment : timeline) {
      String what = text(moment.path("what"));
      if (followsAnother && (what.equals("candidate") || what.equals("voted"))) {
        return text(moment.path("at"));
      }
      followsAnother |= what.equals("aborted");
    }
    return text(timeline.path(0).path("at"));
  }
}
