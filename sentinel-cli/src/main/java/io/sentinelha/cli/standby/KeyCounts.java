package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.core.engine.NodeFacts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Compares the key counts of a source and its standby, because equal offsets do not prove equal
 * data. A stopped source still deletes keys that expire, so it is read before and after the head.
 */
record KeyCounts(NodeFacts.Keyspace before, NodeFacts.Keyspace head, NodeFacts.Keyspace after) {

  /**
   * Fails if a database differs.
   *
   * @param isForced skips keys with an expiry time, which a restart can drop on one side alone
   */
  void requireEqual(String name, boolean isForced) {
    List<String> found = differences(!isForced);
    if (!found.isEmpty()) {
      throw new CommandFailedException(
          "the standby's data differs from the source's:\n%s\nCopy the source again with 'sentinel standby follow %s --discard'%s"
              .formatted(
                  String.join("\n", found),
                  name,
                  differences(false).isEmpty()
                      ? ". Only keys with an expiry time differ; --force accepts that"
                      : ""));
    }
  }

  List<String> differences(boolean countsExpiring) {
    return Stream.of(before, head, after)
        .flatMap(side -> side.keys().keySet().stream())
        .distinct()
        .sorted()
        .filter(database ->
            differs(side -> all(side, database) - expiring(side, database))
                || (countsExpiring && differs(side -> expiring(side, database))))
        .map(database ->
            "database %d has %s at the source, and %s here"
                .formatted(database, describe(after, database), describe(head, database)))
        .toList();
  }

  private boolean differs(ToLongFunction<NodeFacts.Keyspace> count) {
    long here = count.applyAsLong(head);
    return here > count.applyAsLong(before) || here < count.applyAsLong(after);
  }

  private static long all(NodeFacts.Keyspace side, int database) {
    return side.keysIn(Optional.of(database));
  }

  private static long expiring(NodeFacts.Keyspace side, int database) {
    return side.expiring().getOrDefault(database, 0L);
  }

  private static String describe(NodeFacts.Keyspace side, int database) {
    long expiring = expiring(side, database);
    return Amounts.keys(all(side, database))
        + (expiring == 0 ? "" : " (" + Amounts.number(expiring) + " expiring)");
  }

  /** For a source that is not stopped. Empty unless both sides are seen at the same offset. */
  static Optional<KeyCounts> whileRunning(NodeConnection source, NodeConnection head) {
    boolean isLevel =
        Poll.every(ModeClient.INTERVAL)
            .atMost(Duration.ofMillis(250))
            .until(() -> positionOf(source).equals(positionOf(head)));
    NodeFacts.Keyspace keys = source.info().keyspace();
    return isLevel && head.info().upstream().link().isUp()
        ? Optional.of(new KeyCounts(keys, head.info().keyspace(), keys))
        : Optional.empty();
  }

  private static Optional<String> positionOf(NodeConnection node) {
    return Nodes.refreshed(node).info().history().map(at -> at.id() + " " + at.offset());
  }
}
