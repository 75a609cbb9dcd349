package io.sentinelha.server.command.zset;

import static io.sentinelha.server.keyspace.NotificationClass.ZSET;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.DoubleFormat;
import io.sentinelha.server.codec.FloatParser;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.ZsetValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Implements ZUNION, ZINTER, ZDIFF, their STORE forms and ZINTERCARD. */
final class ZsetAlgebra {
  private static final int MEMBERS_PER_ZADD = 512;
  private static final CommandError BAD_WEIGHT = CommandError.of("ERR weight value is not a float");
  private static final CommandError BAD_LIMIT = CommandError.of("ERR LIMIT can't be negative");

  private enum Kind {
    UNION,
    INTER,
    DIFF,
    INTER_COUNT
  }

  private enum Aggregate {
    SUM,
    MIN,
    MAX,
    COUNT;

    /** COUNT sums the weights of the sources that have the member. */
    double weighted(ScoredSource source, double score) {
      return this == COUNT ? source.weight : source.weight * score;
    }

    double of(double one, double other) {
      return switch (this) {
        case SUM, COUNT -> orZero(one + other);
        case MIN -> other < one ? other : one;
        case MAX -> other > one ? other : one;
      };
    }
  }

  private static double orZero(double score) {
    return Double.isNaN(score) ? 0 : score;
  }

  private static final class Request {
    private final Args args;
    private final Kind kind;
    private final boolean storing;
    private final List<ScoredSource> sources = new ArrayList<>();
    private Aggregate aggregate = Aggregate.SUM;

    /** Whether COUNT was named, even if a later AGGREGATE replaced it. */
    private boolean namesCount;

    private boolean withScores;
    private long limit;

    Request(DataCall call, Kind kind, boolean storing) {
      this.args = call.args();
      this.kind = kind;
      this.storing = storing;
      int number = storing ? 2 : 1;
      long keys = args.number(number);
      if (keys < 1) {
        throw CommandError.of(
            "ERR at least 1 input key is needed for '" + call.command().name() + "' command");
      }
      if (keys > args.count() - number - 1) {
        throw CommandError.SYNTAX;
      }
      int behind = number + 1 + (int) keys;
      for (int i = number + 1; i < behind; i++) {
        sources.add(new ScoredSource(call.read(i)));
      }
      options(behind);
    }

    private void options(int from) {
      boolean weighs = kind == Kind.UNION || kind == Kind.INTER;
      int at = from;
      while (at < args.count()) {
        int left = args.count() - at;
        if (weighs && left > sources.size() && args.is(at, "WEIGHTS")) {
          at++;
          for (ScoredSource source : sources) {
            source.weight = FloatParser.strict(args.slice(at++), BAD_WEIGHT);
          }
        } else if (weighs && left >= 2 && args.is(at, "AGGREGATE")) {
          aggregate =
              CommandArguments.choice(args, at + 1, Aggregate.values(), CommandError.SYNTAX);
          namesCount |= aggregate == Aggregate.COUNT;
          at += 2;
        } else if (!storing && kind != Kind.INTER_COUNT && args.is(at, "WITHSCORES")) {
          withScores = true;
          at++;
        } else if (kind == Kind.INTER_COUNT && left >= 2 && args.is(at, "LIMIT")) {
          limit = CommandArguments.atLeast(0, args, at + 1, BAD_LIMIT);
          at += 2;
        } else {
          throw CommandError.SYNTAX;
        }
      }
    }
  }

  void register(DataCommandRegistry registry) {
    for (Kind kind : new Kind[] {Kind.UNION, Kind.INTER, Kind.DIFF}) {
      String name = "z" + kind.name().toLowerCase(Locale.ROOT);
      registry.on(name, call -> replyResult(call, kind));
      registry.on(name + "store", call -> store(call, kind, name + "store"));
    }
    registry.on("zintercard", ZsetAlgebra::countIntersection);
  }

  private static void store(DataCall call, Kind kind, String event) {
    Request request = new Request(call, kind, true);
    ZsetValue result = result(call, request).compacted();
    if (request.namesCount && call.engine().propagator().isActive()) {
      propagateResult(call, result);
    }
    CollectionCommandSupport.store(call, 1, result, ZSET, event, 1);
  }

  /** Redis 7.0 lacks AGGREGATE COUNT, so the replicas and the AOF get the result instead. */
  private static void propagateResult(DataCall call, ZsetValue result) {
    byte[] key = call.args().bytes(1);
    // The lookup also propagates the expiry of an old value, which must precede the ZADD.
    if (call.peek(1) != null) {
      call.propagate("DEL", key);
    }
    ZsetValue.Cursor cursor = result.cursor(0, false);
    for (long left = result.size(); left > 0; left -= MEMBERS_PER_ZADD) {
      List<Object> members = new ArrayList<>();
      for (int i = 0; i < MEMBERS_PER_ZADD && cursor.next(); i++) {
        members.add(DoubleFormat.format(cursor.score()));
        members.add(cursor.member().toArray());
      }
      call.propagate("ZADD", key, members);
    }
  }

  private static void replyResult(DataCall call, Kind kind) {
    Request request = new Request(call, kind, false);
    ZsetValue result = result(call, request);
    ZsetRanges.write(call.reply(), result.cursor(0, false), result.size(), request.withScores);
  }

  private static ZsetValue result(DataCall call, Request request) {
    ZsetValue result = new ZsetValue(call.engine().encodingLimits());
    result.convertToLarge(); // Preserves -0, which the packed encoding does not.
    if (request.kind == Kind.DIFF) {
      subtract(request, result);
      return result;
    }
    request.sources.sort(Comparator.comparingLong(ScoredSource::size));
    if (request.kind == Kind.UNION) {
      unite(request, result);
    } else {
      intersect(
          request,
          (member, score) -> {
            put(result, member, score);
            return true;
          });
    }
    return result;
  }

  private static void put(ZsetValue into, ElementView member, double score) {
    into.put(score, member.array(), member.start(), member.length());
  }

  private static void unite(Request request, ZsetValue result) {
    for (ScoredSource source : request.sources) {
      source.forEach((member, score) -> {
        double weighted = orZero(request.aggregate.weighted(source, score));
        double before = result.score(member.array(), member.start(), member.length());
        if (before == 0) { // A score of -0 would not be replaced by 0, which equals it.
          result.remove(member.array(), member.start(), member.length());
        }
        put(
            result,
            member,
            Double.isNaN(before) ? weighted : request.aggregate.of(before, weighted));
        return true;
      });
    }
  }

  private static void intersect(Request request, ScoredSource.ScoreVisitor into) {
    List<ScoredSource> sources = request.sources;
    ScoredSource first = sources.get(0);
    first.forEach((member, score) -> {
      double all = orZero(request.aggregate.weighted(first, score));
      for (int i = 1; i < sources.size(); i++) {
        double other = sources.get(i).score(member);
        if (Double.isNaN(other)) {
          return true;
        }
        all = request.aggregate.of(all, request.aggregate.weighted(sources.get(i), other));
      }
      return into.accept(member, all);
    });
  }

  private static void subtract(Request request, ZsetValue result) {
    ScoredSource first = request.sources.get(0);
    List<ScoredSource> others = request.sources.subList(1, request.sources.size());
    long inOthers = others.stream().mapToLong(ScoredSource::size).sum();
    boolean removes =
        CollectionCommandSupport.isCheaperToRemove(first.size(), others.size(), inOthers);
    first.forEach((member, score) -> {
      if (removes || others.stream().allMatch(other -> Double.isNaN(other.score(member)))) {
        put(result, member, score);
      }
      return true;
    });
    for (int i = 0; removes && i < others.size(); i++) {
      others
          .get(i)
          .forEach((member, score) -> {
            result.remove(member.array(), member.start(), member.length());
            return true;
          });
    }
  }

  private static void countIntersection(DataCall call) {
    Request request = new Request(call, Kind.INTER_COUNT, false);
    request.sources.sort(Comparator.comparingLong(ScoredSource::size));
    long[] count = new long[1];
    intersect(request, (member, score) -> ++count[0] != request.limit);
    call.reply().integer(count[0]);
  }
}
