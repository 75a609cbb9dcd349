package io.sentinelha.server.command.geo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.codec.FloatParser;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.LongDouble;
import io.sentinelha.server.command.zset.ZsetAdd;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.collection.ZsetValue;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/** Implements GEOADD, GEODIST, GEOHASH and GEOPOS on sorted sets whose scores are geohashes. */
public final class GeoCommands implements CommandFamily {

  private enum Flag {
    NX,
    XX,
    CH
  }

  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(GeoCommands.class, "geo.txt")
        .on("geoadd", GeoCommands::add)
        .on("geodist", GeoCommands::distance)
        .on("geohash", GeoCommands::hash)
        .on("geopos", GeoCommands::position);
    GeoSearch.register(registry);
  }

  /** Longitude and latitude from two arguments. */
  static double[] place(Args args, int at) {
    double x = FloatParser.strict(args.slice(at), CommandError.NOT_A_FLOAT);
    double y = FloatParser.strict(args.slice(at + 1), CommandError.NOT_A_FLOAT);
    if (!GeoGrid.isInside(x, y)) {
      throw CommandError.of(
          "ERR invalid longitude,latitude pair " + sixDigits(x) + "," + sixDigits(y));
    }
    return new double[] {x, y};
  }

  private static String sixDigits(double value) {
    if (Double.isInfinite(value)) {
      return value > 0 ? "inf" : "-inf";
    }
    String digits = String.format(Locale.ROOT, "%.6f", new BigDecimal(Math.abs(value)));
    return Double.doubleToRawLongBits(value) < 0 ? "-" + digits : digits;
  }

  /** Parses a distance unit; returns its length in metres. */
  static double unit(Args args, int at) {
    if (args.is(at, "m")) {
      return 1;
    } else if (args.is(at, "km")) {
      return 1000;
    } else if (args.is(at, "ft")) {
      return 0.3048;
    } else if (args.is(at, "mi")) {
      return 1609.34;
    }
    throw CommandError.of("ERR unsupported unit provided. please use M, KM, FT, MI");
  }

  /** Writes a distance with four decimals. */
  static void distance(ReplyBuffer reply, double value) {
    long scaled = (long) Math.rint(value * 10_000);
    reply.bulk(BigDecimal.valueOf(scaled, 4).toPlainString());
  }

  static void place(ReplyBuffer reply, double[] place) {
    reply.array(2);
    for (double each : place) {
      byte[] text = LongDouble.of(each).text().getBytes(ISO_8859_1);
      if (reply.isResp3()) {
        reply.raw(new byte[] {','}).raw(text).raw(new byte[] {'\r', '\n'});
      } else {
        reply.bulk(text);
      }
    }
  }

  /** As in Redis, becomes a ZADD of the geohashes. */
  private static void add(DataCall call) {
    Args args = call.args();
    Set<Flag> flags = EnumSet.noneOf(Flag.class);
    int first = CommandArguments.flags(args, 2, Flag.values(), flags);
    int rest = args.count() - first;
    if (rest == 0 || rest % 3 != 0 || (flags.contains(Flag.NX) && flags.contains(Flag.XX))) {
      throw CommandError.SYNTAX;
    }
    List<Object> arguments = CommandArguments.range(args, 1, first);
    double[] scores = new double[rest / 3];
    for (int i = 0; i < scores.length; i++) {
      double[] place = place(args, first + 3 * i);
      long hash = GeoGrid.encode(place[0], place[1], GeoGrid.STEPS);
      scores[i] = (double) hash;
      arguments.add(hash);
      arguments.add(args.slice(first + 3 * i + 2));
    }
    if (ZsetAdd.addPlaces(call, scores)) {
      call.propagate("zadd", arguments);
    }
  }

  private static double score(@Nullable ZsetValue set, Slice member) {
    return set == null ? Double.NaN : set.score(member);
  }

  private static void hash(DataCall call) {
    replyPerMember(call, ReplyBuffer::nil, score -> call.reply().bulk(GeoGrid.text(score)));
  }

  private static void position(DataCall call) {
    replyPerMember(call, ReplyBuffer::nilArray, score -> place(call.reply(), GeoGrid.place(score)));
  }

  private static void replyPerMember(
      DataCall call, Consumer<ReplyBuffer> missing, DoubleConsumer found) {
    ZsetValue set = call.read(1, ZsetValue.class);
    int count = call.args().count();
    call.reply().array(count - 2L);
    for (int i = 2; i < count; i++) {
      double score = score(set, call.args().slice(i));
      if (Double.isNaN(score)) {
        missing.accept(call.reply());
      } else {
        found.accept(score);
      }
    }
  }

  private static void distance(DataCall call) {
    Args args = call.args();
    double unit = 1;
    if (args.count() == 5) {
      unit = unit(args, 4);
    } else if (args.count() > 5) {
      throw CommandError.SYNTAX;
    }
    ZsetValue set = call.read(1, ZsetValue.class);
    double first = score(set, args.slice(2));
    double second = score(set, args.slice(3));
    if (Double.isNaN(first) || Double.isNaN(second)) {
      call.reply().nil();
      return;
    }
    double[] one = GeoGrid.place(first);
    double[] other = GeoGrid.place(second);
    distance(call.reply(), GeoGrid.distance(one[0], one[1], other[0], other[1]) / unit);
  }
}
