package io.sentinelha.core.status;

import io.sentinelha.core.engine.SupervisorView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What a running supervisor tells operators, by RESP and by HTTP alike. Any thread may ask. */
public interface Overview {

  SupervisorView view();

  /** Has the nodes of a primary report soon, unless they did within a second. */
  void refresh(String name);

  /**
   * A {@link StatusJson} document, from fresh reports where the primaries are few.
   *
   * @param name of one primary; empty for all
   */
  CompletableFuture<String> status(Optional<String> name);

  /** The fields of a forecast, from fresh reports; empty when the primary is not watched. */
  CompletableFuture<Optional<Map<String, Object>>> forecast(String name);

  /** The same for the loss of a zone; empty also from an implementation that knows no zones. */
  default CompletableFuture<Optional<Map<String, Object>>> forecastZoneLoss(
      String name, String zone) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** Whether a group's nodes could replicate from each other, from their configuration now. */
  CompletableFuture<List<Precheck.Item>> precheck(SupervisorView.PrimaryView primary);

  /** Summaries of a primary's last failovers, the newest first. */
  List<Map<String, String>> history(String name, int count);

  /** The whole account of one of them, as JSON; without an id, of the last. */
  Optional<String> account(String name, Optional<String> id);
}
