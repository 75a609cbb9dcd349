package io.sentinelha.server.command.geo;

import static io.sentinelha.server.keyspace.NotificationClass.ZSET;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.codec.FloatParser;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.collection.ZsetValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements GEOSEARCH, GEOSEARCHSTORE and the GEORADIUS commands. One instance per request. */
final class GeoSearch {

  private enum Form {
    RADIUS,
    RADIUS_BY_MEMBER,
    SEARCH,
    SEARCH_STORE
  }

  private record Found(Slice member, double score, double distance) {}

  private static final Comparator<Found> NEAREST = Comparator.comparingDouble(Found::distance);

  private final DataCall call;
  private final Args args;
  private final Form form;
  private final boolean readOnly;
  private final @Nullable ZsetValue set;
  private double @Nullable [] centre;
  private double unit = 1;
  private double width = -1;
  private double height = -1;
  private boolean fromMember;
  private boolean fromLonLat;
  private boolean byRadius;
  private boolean byBox;
  private boolean withDistance;
  private boolean withHash;
  private boolean withCoordinates;
  private boolean any;
  private long count;
  private @Nullable Comparator<Found> order;
  private int store = -1;
  private boolean storeDistance;

  private GeoSearch(DataCall call, Form form, boolean readOnly) {
    this.call = call;
    this.args = call.args();
    this.form = form;
    this.readOnly = readOnly;
    this.set = call.read(form == Form.SEARCH_STORE ? 2 : 1, ZsetValue.class);
  }

  static void register(DataCommandRegistry registry) {
    registry
        .on("georadius", call -> new GeoSearch(call, Form.RADIUS, false).run())
        .on("georadius_ro", call -> new GeoSearch(call, Form.RADIUS, true).run())
        .on("georadiusbymember", call -> new GeoSearch(call, Form.RADIUS_BY_MEMBER, false).run())
        .on("georadiusbymember_ro", call -> new GeoSearch(call, Form.RADIUS_BY_MEMBER, true).run())
        .on("geosearch", call -> new GeoSearch(call, Form.SEARCH, true).run())
        .on("geosearchstore", call -> new GeoSearch(call, Form.SEARCH_STORE, false).run());
  }

  private void run() {
    parse(begin());
    check();
    if (count > 0 && order == null && !any) {
      order = NEAREST;
    }
    List<Found> found = search();
    boolean some = count > 0 && count < found.size();
    if (order != null && some) {
      PartialSort.first(found, order, (int) count);
    } else if (order != null) {
      found.sort(order);
    }
    List<Found> results = some ? found.subList(0, (int) count) : found;
    if (store >= 0) {
      store(results);
    } else {
      reply(results);
    }
  }

  // --- Parsing ---

  private boolean isSearch() {
    return form == Form.SEARCH || form == Form.SEARCH_STORE;
  }

  /** Parses the positional arguments; returns the index of the first option. */
  private int begin() {
    return switch (form) {
      case RADIUS -> {
        centre = GeoCommands.place(args, 2);
        radius(4);
        yield 6;
      }
      case RADIUS_BY_MEMBER -> {
        if (set != null) {
          member(set, 2);
          radius(3);
        }
        yield 5;
      }
      case SEARCH_STORE -> {
        store = 1;
        yield 3;
      }
      default -> 2;
    };
  }

  private void member(ZsetValue places, int at) {
    double score = places.score(args.slice(at));
    if (Double.isNaN(score)) {
      throw CommandError.of("ERR could not decode requested zset member");
    }
    centre = GeoGrid.place(score);
  }

  private void radius(int at) {
    width = FloatParser.strict(args.slice(at), CommandError.of("ERR need numeric radius"));
    if (width < 0) {
      throw CommandError.of("ERR radius cannot be negative");
    }
    unit = GeoCommands.unit(args, at + 1);
    height = -1;
  }

  private void box(int at) {
    width = FloatParser.strict(args.slice(at), CommandError.of("ERR need numeric width"));
    height = FloatParser.strict(args.slice(at + 1), CommandError.of("ERR need numeric height"));
    if (width < 0 || height < 0) {
      throw CommandError.of("ERR height or width cannot be negative");
    }
    unit = GeoCommands.unit(args, at + 2);
  }

  private void parse(int from) {
    int i = from;
    while (i < args.count()) {
      i += isSearch() ? placeOption(i) : option(i);
    }
  }

  /** Parses one GEOSEARCH option; returns the number of arguments consumed. */
  private int placeOption(int at) {
    int more = args.count() - at - 1;
    if (args.is(at, "FROMMEMBER") && more >= 1 && !fromLonLat) {
      if (set != null) {
        member(set, at + 1);
      }
      fromMember = true;
      return 2;
    } else if (args.is(at, "FROMLONLAT") && more >= 2 && !fromMember) {
      centre = GeoCommands.place(args, at + 1);
      fromLonLat = true;
      return 3;
    } else if (args.is(at, "BYRADIUS") && more >= 2 && !byBox) {
      radius(at + 1);
      byRadius = true;
      return 3;
    } else if (args.is(at, "BYBOX") && more >= 3 && !byRadius) {
      box(at + 1);
      byBox = true;
      return 4;
    }
    return option(at);
  }

  private int option(int at) {
    boolean more = at + 1 < args.count();
    if (args.is(at, "WITHDIST")) {
      withDistance = true;
    } else if (args.is(at, "WITHHASH")) {
      withHash = true;
    } else if (args.is(at, "WITHCOORD")) {
      withCoordinates = true;
    } else if (args.is(at, "ANY")) {
      any = true;
    } else if (args.is(at, "ASC")) {
      order = NEAREST;
    } else if (args.is(at, "DESC")) {
      order = NEAREST.reversed();
    } else if (args.is(at, "STOREDIST") && form == Form.SEARCH_STORE) {
      storeDistance = true;
    } else if (args.is(at, "COUNT") && more) {
      count = CommandArguments.numberFrom(1, args, at + 1, "ERR COUNT must be > 0");
      return 2;
    } else if ((args.is(at, "STORE") || args.is(at, "STOREDIST"))
        && more
        && !isSearch()
        && !readOnly) {
      store = at + 1;
      storeDistance = args.is(at, "STOREDIST");
      return 2;
    } else {
      throw CommandError.SYNTAX;
    }
    return 1;
  }

  private void check() {
    if (store >= 0 && (withDistance || withHash || withCoordinates)) {
      throw CommandError.of(
          "ERR "
              + (isSearch() ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS")
              + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
    }
    if (isSearch() && !fromMember && !fromLonLat) {
      throw CommandError.latin(
          "ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for "
              + args.forErrorMessage(0));
    }
    if (isSearch() && !byRadius && !byBox) {
      throw CommandError.latin(
          "ERR exactly one of BYRADIUS and BYBOX can be specified for " + args.forErrorMessage(0));
    }
    if (any && count == 0) {
      throw CommandError.of("ERR the ANY argument requires COUNT argument");
    }
  }

  // --- The search ---

  private List<Found> search() {
    List<Found> found = new ArrayList<>();
    if (set == null || centre == null) {
      return found;
    }
    GeoArea area =
        new GeoArea(centre[0], centre[1], width * unit, height < 0 ? height : height * unit);
    long enough = any ? count : Long.MAX_VALUE;
    for (long[] range : area.ranges()) {
      ZsetValue.Cursor cursor = set.cursor(set.below((double) range[0], false), false);
      while (found.size() < enough && cursor.next() && cursor.score() < (double) range[1]) {
        double[] place = GeoGrid.place(cursor.score());
        double distance = area.distance(place[0], place[1]);
        if (!Double.isNaN(distance)) {
          found.add(new Found(Slice.of(cursor.member().toArray()), cursor.score(), distance));
        }
      }
    }
    return found;
  }

  // --- The reply ---

  private void reply(List<Found> results) {
    ReplyBuffer reply = call.reply();
    reply.array(results.size());
    int options = (withDistance ? 1 : 0) + (withHash ? 1 : 0) + (withCoordinates ? 1 : 0);
    for (Found each : results) {
      if (options > 0) {
        reply.array(options + 1L);
      }
      reply.bulk(each.member());
      if (withDistance) {
        GeoCommands.distance(reply, each.distance() / unit);
      }
      if (withHash) {
        reply.integer((long) each.score());
      }
      if (withCoordinates) {
        GeoCommands.place(reply, GeoGrid.place(each.score()));
      }
    }
  }

  private void store(List<Found> results) {
    ZsetValue result = new ZsetValue(call.engine().encodingLimits());
    for (Found each : results) {
      result.put(storeDistance ? each.distance() / unit : each.score(), each.member());
    }
    String event = isSearch() ? "geosearchstore" : "georadiusstore";
    CollectionCommandSupport.store(call, store, result, ZSET, event, results.size());
  }
}
