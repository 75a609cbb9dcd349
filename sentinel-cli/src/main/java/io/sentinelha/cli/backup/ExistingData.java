package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** What the master has within the scope of a restore, and would lose in a flush. */
record ExistingData(long keys, int libraries, List<String> indexes) {

  static ExistingData on(NodeConnection master, RestoreScope scope) throws IOException {
    // The search module drops its indexes with the keys of database 0.
    boolean hasIndexes =
        scope.database().orElse(0) == 0 && master.info().server().modules().contains("search");
    return new ExistingData(
        master.info().keyspace().keysIn(scope.database()),
        scope.isEverything() ? librariesOn(master) : 0,
        hasIndexes
            ? master.attempt("FT._LIST").map(RespClient::elements).orElse(List.of()).stream()
                .map(RespClient::text)
                .toList()
            : List.of());
  }

  static int librariesOn(NodeConnection node) throws IOException {
    return node.attempt("FUNCTION", "LIST").map(RespClient::elements).map(List::size).orElse(0);
  }

  boolean isEmpty() {
    return keys == 0 && libraries == 0 && indexes.isEmpty();
  }

  @Override
  public String toString() {
    List<String> parts = new ArrayList<>(List.of(Amounts.keys(keys)));
    if (libraries > 0) {
      parts.add(Amounts.libraries(libraries));
    }
    if (!indexes.isEmpty()) {
      parts.add(
          "the search indexes %s (which you must create again)"
              .formatted(TextValidator.visible(String.join(", ", indexes))));
    }
    return String.join(" and ", parts);
  }
}
