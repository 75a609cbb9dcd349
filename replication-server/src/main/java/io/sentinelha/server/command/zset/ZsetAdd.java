package io.sentinelha.server.command.zset;

import static io.sentinelha.server.keyspace.NotificationClass.ZSET;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.codec.FloatParser;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.collection.ZsetValue;
import java.util.EnumSet;
import java.util.Set;

/** Implements ZADD and ZINCRBY. */
public final class ZsetAdd {

  private enum Flag {
    NX,
    XX,
    GT,
    LT,
    CH,
    INCR
  }

  private static final Flag[] FLAGS = Flag.values();

  /** The options and result counters of one ZADD. */
  private static final class Work {
    private final Set<Flag> flags = EnumSet.noneOf(Flag.class);
    int added;
    int updated;
    double last = Double.NaN;

    boolean has(Flag flag) {
      return flags.contains(flag);
    }

    void check(int rest) {
      if (rest == 0 || rest % 2 != 0) {
        throw CommandError.SYNTAX;
      }
      if (has(Flag.NX) && has(Flag.XX)) {
        throw CommandError.of("ERR XX and NX options at the same time are not compatible");
      }
      if (has(Flag.NX) ? has(Flag.GT) || has(Flag.LT) : has(Flag.GT) && has(Flag.LT)) {
        throw CommandError.of("ERR GT, LT, and/or NX options at the same time are not compatible");
      }
      if (has(Flag.INCR) && rest > 2) {
        throw CommandError.of("ERR INCR option supports a single increment-element pair");
      }
    }

    /** Adds or updates one member. Sets {@link #last} to its score, or NaN if it was skipped. */
    void put(ZsetValue zset, double given, byte[] array, int from, int length) {
      double before = zset.score(array, from, length);
      last = Double.NaN;
      if (Double.isNaN(before)) {
        if (!has(Flag.XX)) {
          zset.put(given, array, from, length);
          added++;
          last = given;
        }
        return;
      }
      if (has(Flag.NX)) {
        return;
      }
      double score = has(Flag.INCR) ? before + given : given;
      if (Double.isNaN(score)) {
        throw CommandError.of("ERR resulting score is not a number (NaN)");
      }
      if ((has(Flag.LT) && score >= before) || (has(Flag.GT) && score <= before)) {
        return;
      }
      last = score;
      if (score != before) {
        zset.put(score, array, from, length);
        updated++;
      }
    }
  }

  void register(DataCommandRegistry registry) {
    registry.on("zadd", call -> run(call, new Work())).on("zincrby", ZsetAdd::increment);
  }

  /**
   * Runs a GEOADD, whose members follow two coordinates each; returns whether it changed the key.
   */
  public static boolean addPlaces(DataCall call, double[] scores) {
    Work work = new Work();
    int first = CommandArguments.flags(call.args(), 2, FLAGS, work.flags);
    apply(call, work, scores, first, 3);
    return work.added + work.updated > 0;
  }

  private static void increment(DataCall call) {
    Work work = new Work();
    work.flags.add(Flag.INCR);
    run(call, work);
  }

  private static void run(DataCall call, Work work) {
    Args args = call.args();
    int first = CommandArguments.flags(args, 2, FLAGS, work.flags);
    work.check(args.count() - first);
    double[] scores = new double[(args.count() - first) / 2];
    for (int i = 0; i < scores.length; i++) {
      scores[i] = FloatParser.strict(args.slice(first + 2 * i), CommandError.NOT_A_FLOAT);
    }
    apply(call, work, scores, first, 2);
  }

  /** Each member is the last of {@code width} arguments. */
  private static void apply(DataCall call, Work work, double[] scores, int first, int width) {
    Args args = call.args();
    ZsetValue found = call.write(1, ZsetValue.class);
    ZsetValue zset = work.has(Flag.XX) ? found : call.orCreate(1, found, ZsetValue::new);
    for (int i = 0; zset != null && i < scores.length; i++) {
      int member = first + width * (i + 1) - 1;
      work.put(zset, scores[i], args.buffer(), args.start(member), args.length(member));
    }
    signalAndReply(call, work);
  }

  private static void signalAndReply(DataCall call, Work work) {
    int changes = work.added + work.updated;
    if (changes > 0) {
      call.changed(1, ZSET, work.has(Flag.INCR) ? "zincr" : "zadd", changes);
    }
    if (!work.has(Flag.INCR)) {
      call.reply().integer(work.has(Flag.CH) ? changes : work.added);
    } else if (Double.isNaN(work.last)) {
      call.reply().nil();
    } else {
      call.reply().dbl(work.last);
    }
  }
}
