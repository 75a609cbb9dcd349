package io.sentinelha.quorum.view.check;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Visits every state within some bounds breadth first, so a violation has a shortest trace. */
final class ModelChecker {

  /** G4 is checked in one of this many states; the invariants are checked in all. */
  static final int PROGRESS_SAMPLE = 16;

  /**
   * @param violation the first one found, with its trace
   */
  record Result(int states, Optional<String> violation) {}

  private final Deque<GroupState> queue = new ArrayDeque<>();
  private final ProtocolModel model;
  private final StateHasher hasher;
  private final boolean checksProgress;
  private long[] seen = new long[1 << 12];
  private int states;
  private @Nullable String violation;

  private ModelChecker(Bounds bounds, boolean checksProgress) {
    this.checksProgress = checksProgress;
    model = new ProtocolModel(bounds);
    hasher = new StateHasher(bounds);
  }

  static Result check(Bounds bounds) {
    return run(new ModelChecker(bounds, true));
  }

  /** Checks the invariants, but not G4. */
  static Result checkSafety(Bounds bounds) {
    return run(new ModelChecker(bounds, false));
  }

  private static Result run(ModelChecker checker) {
    checker.visit(checker.model.initial());
    while (checker.violation == null && !checker.queue.isEmpty()) {
      checker.model.successors(checker.queue.remove(), checker::visit);
    }
    return new Result(checker.states, Optional.ofNullable(checker.violation));
  }

  private void visit(GroupState state) {
    if (state.violation != null) {
      fail(state.violation, state);
    } else if (insert(seen, hasher.hash(state))) {
      queue.add(state);
      if (++states % PROGRESS_SAMPLE == 0 && checksProgress) {
        model.progressFailure(state).ifPresent(failure -> fail(failure, state));
      }
      if (states > seen.length / 2) {
        long[] larger = new long[2 * seen.length];
        Arrays.stream(seen).filter(hash -> hash != 0).forEach(hash -> insert(larger, hash));
        seen = larger;
      }
    }
  }

  private void fail(String what, GroupState state) {
    if (violation == null) {
      violation = what + "\n" + state.trace();
    }
  }

  /** Adds to an open-addressing hash table; false if the value was there. */
  private static boolean insert(long[] table, long value) {
    int slot = (int) value & (table.length - 1);
    while (table[slot] != 0 && table[slot] != value) {
      slot = (slot + 1) & (table.length - 1);
    }
    boolean isNew = table[slot] == 0;
    table[slot] = value;
    return isNew;
  }
}
