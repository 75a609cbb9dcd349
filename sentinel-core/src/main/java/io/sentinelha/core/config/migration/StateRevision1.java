package io.sentinelha.core.config.migration;

import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.StockText;
import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.standby.StandbyData;
import io.sentinelha.quorum.stock.Succession;
import io.sentinelha.quorum.view.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the keys {@code marks} and {@code stock-groups} of a state file's first revision. Releases
 * 1.4.0 and 1.5.0 packed a lossless group's memory into those strings.
 */
public final class StateRevision1 {

  private StateRevision1() {}

  /** Empty if the marks are malformed. A field that is unknown or malformed is skipped. */
  public static Optional<StockMemory> stock(String marks, String fields) {
    return StandbyData.parse(marks)
        .map(entries -> {
          List<String> all = new ArrayList<>(List.of(fields.split(" ")));
          all.add("forks=" + marks);
          number(entries, "stock_vouches").ifPresent(_ -> all.add("vouches=1"));
          after(entries, "stock_witness_").forEach(id -> all.add("witness=" + id.history()));
          StockMemory memory = StockText.parse(all);
          return memory.withSuccession(
              memory.succession().or(() -> succession(entries, memory.forks())));
        });
  }

  /**
   * Release 1.4.0 saves where a master began, and shows its commit by a replica that has followed.
   * Its list of earlier histories may have one that was forked from this master later.
   */
  private static Optional<Succession> succession(List<Position> marks, ForkLog forks) {
    Optional<Position> start = after(marks, "stock_id_").findFirst();
    Optional<Long> epoch = number(marks, "stock_epoch");
    if (start.isEmpty() || epoch.isEmpty()) {
      return Optional.empty();
    }
    String id = start.get().history();
    return Optional.of(
        new Succession(
            epoch.get(),
            ReplicationPosition.at(id, start.get().offset()),
            after(marks, "stock_earlier_")
                .map(Position::history)
                .filter(other -> forks.heldOf(ReplicationPosition.at(other, 0), id).isEmpty())
                .toList(),
            number(marks, "stock_followed").isPresent()));
  }

  private static Optional<Long> number(List<Position> marks, String name) {
    return marks.stream()
        .filter(mark -> mark.history().equals(name))
        .map(Position::offset)
        .findFirst();
  }

  /** The IDs that follow this prefix in the marks' names. */
  private static Stream<Position> after(List<Position> marks, String prefix) {
    return marks.stream()
        .filter(mark -> mark.history().startsWith(prefix))
        .map(mark -> new Position(mark.history().substring(prefix.length()), mark.offset()))
        .filter(id -> StockText.fits(id.history()));
  }
}
