package io.sentinelha.server.command.set;

import static io.sentinelha.server.keyspace.NotificationClass.SET;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.SetValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements SINTER, SUNION, SDIFF, their STORE forms and SINTERCARD. */
final class SetAlgebra {
  private static final CommandError NO_KEYS =
      CommandError.of("ERR numkeys should be greater than 0");
  private static final CommandError BAD_LIMIT = CommandError.of("ERR LIMIT can't be negative");

  /** An operation on several sets, in which null stands for a missing key. */
  @FunctionalInterface
  private interface Operation {
    /** Emits the members of the result, possibly more than once. */
    void run(List<@Nullable SetValue> sets, Consumer<ElementView> into);
  }

  void register(DataCommandRegistry registry) {
    Operation intersection = (sets, into) -> intersect(sets, Long.MAX_VALUE, into);
    registry
        .on("sinter", call -> replyResult(call, intersection))
        .on("sinterstore", call -> store(call, intersection, "sinterstore"))
        .on("sintercard", SetAlgebra::countIntersection)
        .on("sunion", call -> replyResult(call, SetAlgebra::unite))
        .on("sunionstore", call -> store(call, SetAlgebra::unite, "sunionstore"))
        .on("sdiff", call -> replyResult(call, SetAlgebra::subtract))
        .on("sdiffstore", call -> store(call, SetAlgebra::subtract, "sdiffstore"));
  }

  private static List<@Nullable SetValue> sets(DataCall call, int from, int to) {
    List<@Nullable SetValue> sets = new ArrayList<>();
    for (int i = from; i < to; i++) {
      sets.add(call.read(i, SetValue.class));
    }
    return sets;
  }

  private static SetValue result(DataCall call, Operation operation, int from) {
    SetValue result = new SetValue(call.engine().encodingLimits());
    operation.run(sets(call, from, call.args().count()), result::add);
    return result;
  }

  private static void replyResult(DataCall call, Operation operation) {
    SetCommands.writeMembers(call, result(call, operation, 1));
  }

  private static void store(DataCall call, Operation operation, String event) {
    SetValue result = result(call, operation, 2);
    CollectionCommandSupport.store(call, 1, result, SET, event, result.size());
  }

  private static void countIntersection(DataCall call) {
    Args args = call.args();
    long keys = CommandArguments.atLeast(1, args, 1, NO_KEYS);
    if (keys > args.count() - 2) {
      throw CommandError.of("ERR Number of keys can't be greater than number of args");
    }
    int behind = 2 + (int) keys;
    long limit = 0;
    for (int i = behind; i < args.count(); i += 2) {
      if (i + 1 == args.count() || !args.is(i, "LIMIT")) {
        throw CommandError.SYNTAX;
      }
      limit = CommandArguments.atLeast(0, args, i + 1, BAD_LIMIT);
    }
    long[] count = new long[1];
    intersect(sets(call, 2, behind), limit == 0 ? Long.MAX_VALUE : limit, member -> count[0]++);
    call.reply().integer(count[0]);
  }

  private static void intersect(
      List<@Nullable SetValue> sets, long most, Consumer<ElementView> into) {
    List<SetValue> all = new ArrayList<>();
    for (SetValue set : sets) {
      if (set == null) {
        return;
      }
      all.add(set);
    }
    all.sort(Comparator.comparingLong(SetValue::size));
    long left = most;
    for (SetValue.Cursor cursor = all.get(0).cursor(); left > 0 && cursor.next(); ) {
      int i = 1;
      while (i < all.size() && all.get(i).has(cursor.member())) {
        i++;
      }
      if (i == all.size()) {
        into.accept(cursor.member());
        left--;
      }
    }
  }

  private static void unite(List<@Nullable SetValue> sets, Consumer<ElementView> into) {
    for (SetValue set : sets) {
      if (set != null) {
        for (SetValue.Cursor cursor = set.cursor(); cursor.next(); ) {
          into.accept(cursor.member());
        }
      }
    }
  }

  private static void subtract(List<@Nullable SetValue> sets, Consumer<ElementView> into) {
    SetValue first = sets.get(0);
    if (first == null) {
      return;
    }
    List<@Nullable SetValue> others = sets.subList(1, sets.size());
    long inOthers = others.stream().mapToLong(set -> set == null ? 0 : set.size()).sum();
    if (CollectionCommandSupport.isCheaperToRemove(first.size(), others.size(), inOthers)) {
      SetValue rest = first.copy();
      unite(others, member -> rest.remove(member.array(), member.start(), member.length()));
      unite(List.of(rest), into);
      return;
    }
    for (SetValue.Cursor cursor = first.cursor(); cursor.next(); ) {
      int i = 1;
      while (i < sets.size() && !contains(sets.get(i), cursor.member())) {
        i++;
      }
      if (i == sets.size()) {
        into.accept(cursor.member());
      }
    }
  }

  private static boolean contains(@Nullable SetValue set, ElementView member) {
    return set != null && set.has(member);
  }
}
