package io.sentinelha.core.config;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.quorum.view.View;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The content of {@code <file>.state.json}: state that cannot be saved in the main file, because
 * Redis would reject the directive or the line is in an included file or on the command line.
 *
 * <p>Each value records the configured value that it replaces. If the operator has changed that
 * value since, the configuration wins.
 *
 * @param server by directive
 * @param sentinel by directive
 * @param masters by master name, then by directive
 * @param removed masters that were removed at run time but still appear in read-only lines
 * @param views by master name. They have no directive, so that earlier releases ignore them
 * @param roles by master name. They have no directive, so that no redeployment changes them
 * @param lineChanges by master name
 * @param stock by master name
 * @param copies by master name
 * @param requirePassHash of the configured {@code requirepass}, if users are saved that override it
 */
record StateFileContent(
    Map<String, Replacement> server,
    Map<String, Replacement> sentinel,
    Map<String, Map<String, Replacement>> masters,
    List<String> removed,
    Map<String, View> views,
    Map<String, SavedRole> roles,
    Map<String, LineChange> lineChanges,
    Map<String, StockMemory> stock,
    Map<String, Map<Endpoint, SavedCopy>> copies,
    Optional<String> requirePassHash) {

  static final StateFileContent EMPTY =
      new StateFileContent(
          Map.of(),
          Map.of(),
          Map.of(),
          List.of(),
          Map.of(),
          Map.of(),
          Map.of(),
          Map.of(),
          Map.of(),
          Optional.empty());

  /**
   * The run-time value of a directive.
   *
   * @param value the arguments of each line, without the master's name
   * @param over the configured lines that it replaces; empty if there were none
   */
  record Replacement(List<List<String>> value, List<List<String>> over) {}

  StateFileContent {
    server = copyOf(server);
    sentinel = copyOf(sentinel);
    masters = copyOf(masters);
    removed = List.copyOf(removed);
    views = copyOf(views);
    roles = copyOf(roles);
    lineChanges = copyOf(lineChanges);
    stock = copyOf(stock);
    copies = copyOf(copies);
  }

  /** Preserves the order of the file. */
  private static <V> Map<String, V> copyOf(Map<String, V> map) {
    return Collections.unmodifiableMap(new LinkedHashMap<>(map));
  }

  StateFileContent withMasters(Map<String, Map<String, Replacement>> others) {
    return new StateFileContent(
        server,
        sentinel,
        others,
        removed,
        views,
        roles,
        lineChanges,
        stock,
        copies,
        requirePassHash);
  }

  boolean isEmpty() {
    return equals(EMPTY);
  }

  /**
   * The memory of a lossless group of stock servers counts as its view, and so does the record of a
   * group's copies. A supervisor may forget its replica set, but must not return to an earlier one.
   */
  boolean differsOnlyInViews(StateFileContent onDisk) {
    boolean keepsOutdatedSet =
        onDisk.stock.entrySet().stream()
            .filter(saved -> saved.getValue().replicaSet().isPresent())
            .anyMatch(saved ->
                !stock
                    .getOrDefault(saved.getKey(), StockMemory.NONE)
                    .replicaSet()
                    .equals(saved.getValue().replicaSet()));
    return !equals(onDisk) && !keepsOutdatedSet && withoutViews().equals(onDisk.withoutViews());
  }

  private StateFileContent withoutViews() {
    return new StateFileContent(
        server,
        sentinel,
        masters,
        removed,
        Map.of(),
        roles,
        lineChanges,
        Map.of(),
        Map.of(),
        requirePassHash);
  }
}
