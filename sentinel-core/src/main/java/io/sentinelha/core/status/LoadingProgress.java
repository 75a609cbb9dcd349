package io.sentinelha.core.status;

import io.sentinelha.core.engine.SupervisorView.NodeView;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes how far a node has got with loading its data or with a full sync, from its INFO. */
final class LoadingProgress {

  private LoadingProgress() {}

  /** What the node is doing, as the predicate of a sentence; empty if neither. */
  static Optional<String> of(NodeView node) {
    if (node.isLoading()) {
      return Optional.of("is loading its data from disk" + loaded(node));
    }
    return number(node, "master_sync_in_progress") == 1
        ? Optional.of("is in a full sync" + received(node))
        : Optional.empty();
  }

  private static String loaded(NodeView node) {
    if (number(node, "loading_total_bytes") == 0 || number(node, "loading_loaded_bytes") == 0) {
      return "";
    }
    return " (%s%%, about %s s left)"
        .formatted(number(node, "loading_loaded_perc"), number(node, "loading_eta_seconds"));
  }

  /** A master that streams its snapshot announces no size. */
  private static String received(NodeView node) {
    long megabytes = number(node, "master_sync_read_bytes") >> 20;
    long total = number(node, "master_sync_total_bytes") >> 20;
    return " (%s%s MB received)".formatted(megabytes, total > 0 ? " of " + total : "");
  }

  /** The whole part of a field; 0 if it is missing or negative. */
  private static long number(NodeView node, String field) {
    Matcher found = Pattern.compile("(?m)^" + field + ":(\\d{1,18})").matcher(node.infoText());
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }
}
