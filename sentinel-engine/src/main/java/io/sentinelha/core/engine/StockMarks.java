package io.sentinelha.core.engine;

import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.standby.Marks;
import io.sentinelha.quorum.stock.Succession;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parts of a {@link StockMemory} that release 1.4.0 has too, in the form that it reads. */
public final class StockMarks {

  private static final String VOUCHES = "stock_vouches";
  private static final String WITNESS = "stock_witness_";
  private static final String EPOCH = "stock_epoch";
  private static final String FOLLOWED = "stock_followed";
  private static final String MASTER = "stock_id_";
  private static final String EARLIER = "stock_earlier_";
  private static final Pattern ID = Pattern.compile("\\p{Alnum}{1,40}");
  private static final Pattern FORK =
      Pattern.compile("stock_fork_(\\d{1,15})_(" + ID + ")_(" + ID + ")(_followed)?");

  private StockMarks() {}

  /** Whether a run ID or a replication ID fits into the state file and into a summary. */
  public static boolean canSave(String id) {
    return ID.matcher(id).matches();
  }

  public static Marks addTo(Marks marks, StockMemory memory) {
    Marks all = memory.vouches() ? marks.with(VOUCHES, 1) : marks;
    for (String runId : memory.witnesses()) {
      all = all.with(WITNESS + runId, 1);
    }
    return addTo(all, memory.forks());
  }

  static Marks addTo(Marks marks, ForkLog forks) {
    Marks all = marks;
    for (ForkLog.Entry entry : forks.entries()) {
      Fork fork = entry.fork();
      String name = "stock_fork_" + entry.sequence() + "_" + fork.parent() + "_" + fork.child();
      all = Marks.isValid(name, fork.offset()) ? all.with(name, fork.offset()) : all;
    }
    return all;
  }

  public static StockMemory read(Marks marks) {
    ForkLog forks = forks(marks);
    return new StockMemory(
        marks.get(VOUCHES).isPresent(),
        Optional.empty(),
        marks.namesAfter(WITNESS).filter(StockMarks::canSave).toList(),
        forks,
        succession(marks, forks),
        Optional.empty(),
        SkipMemory.NONE);
  }

  static ForkLog forks(Marks marks) {
    List<ForkLog.Entry> entries = new ArrayList<>();
    marks
        .values()
        .forEach((name, offset) -> {
          Matcher parts = FORK.matcher(name);
          if (parts.matches()) {
            Fork fork = new Fork(parts.group(2), parts.group(3), offset);
            entries.add(new ForkLog.Entry(Long.parseLong(parts.group(1)), fork));
          }
        });
    return new ForkLog(entries);
  }

  /**
   * Release 1.4.0 saves where a master began, and shows its commit by a replica that has followed.
   * Its list of earlier histories may have one that was forked from this master later.
   */
  static Optional<Succession> succession(Marks marks, ForkLog forks) {
    return marks
        .namesAfter(MASTER)
        .filter(id -> canSave(id) && marks.get(EPOCH).isPresent())
        .findFirst()
        .map(id ->
            new Succession(
                marks.get(EPOCH).orElseThrow(),
                ReplicationPosition.at(id, marks.get(MASTER + id).orElseThrow()),
                marks
                    .namesAfter(EARLIER)
                    .filter(StockMarks::canSave)
                    .filter(other -> forks.heldOf(ReplicationPosition.at(other, 0), id).isEmpty())
                    .toList(),
                marks.get(FOLLOWED).isPresent()));
  }
}
