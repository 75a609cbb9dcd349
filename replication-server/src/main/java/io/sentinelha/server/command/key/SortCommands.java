package io.sentinelha.server.command.key;

import static io.sentinelha.server.keyspace.NotificationClass.LIST;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.codec.FloatParser;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements SORT and SORT_RO. */
public final class SortCommands implements CommandFamily {
  private static final byte[] NOTHING = new byte[0];

  /** An element with its sort key. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared with equals.
  private record Sorted(byte[] element, double weight, byte @Nullable [] text) {
    Sorted {
      Allocations.count(0);
    }
  }

  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(SortCommands.class, "sort.txt")
        .on("sort", call -> sort(call, true))
        .on("sort_ro", call -> sort(call, false));
  }

  private static void sort(DataCall call, boolean mayStore) {
    SortOptions options = new SortOptions(call.args(), mayStore);
    Object item = call.read(1);
    Value value = item instanceof HeapEntry entry ? entry.value() : null;
    List<byte[]> elements = elements(call, item, value);
    if (!options.sorts()
        && value instanceof SetValue
        && (options.store > 0 || call.engine().executor().isInScript())) {
      // A set's iteration order differs between servers, but the stored result must not.
      options.alpha = true;
      options.by = null;
    }
    SortPattern patterns = new SortPattern(call);
    if (options.sorts()) {
      elements = sorted(patterns, elements, options);
    } else if (options.descending && !(value instanceof SetValue)) {
      Collections.reverse(elements);
    }
    answer(call, patterns, options.slice(elements), options);
  }

  private static List<byte[]> elements(
      DataCall call, @Nullable Object item, @Nullable Value value) {
    List<byte[]> elements = new ArrayList<>();
    if (item == null) {
      return elements;
    }
    switch (value) {
      case ListValue list -> {
        for (ListValue.Cursor cursor = list.cursor(0, false); cursor.next(); ) {
          elements.add(cursor.element().toArray());
        }
      }
      case SetValue set -> {
        for (SetValue.Cursor cursor = set.cursor(); cursor.next(); ) {
          elements.add(cursor.member().toArray());
        }
      }
      case ZsetValue zset -> {
        // Redis converts it too, as OBJECT ENCODING shows.
        call.reencode((HeapEntry) item, zset::convertToLarge);
        for (ZsetValue.Cursor cursor = zset.cursor(0, false); cursor.next(); ) {
          elements.add(cursor.member().toArray());
        }
      }
      case null, default -> throw CommandError.WRONG_TYPE;
    }
    return elements;
  }

  private static List<byte[]> sorted(
      SortPattern patterns, List<byte[]> elements, SortOptions options) {
    List<Sorted> all = new ArrayList<>();
    for (byte[] element : elements) {
      byte[] text = options.by == null ? element : patterns.lookUp(options.by, element);
      double weight = 0;
      if (!options.alpha && text != null) {
        weight = FloatParser.weight(text);
        if (Double.isNaN(weight)) {
          throw CommandError.of("ERR One or more scores can't be converted into double");
        }
      }
      all.add(new Sorted(element, weight, text));
    }
    Comparator<Sorted> order = options.alpha ? texts(options) : SortCommands::compareWeights;
    all.sort(options.descending ? order.reversed() : order);
    return all.stream().map(Sorted::element).toList();
  }

  private static int compareWeights(Sorted one, Sorted other) {
    if (one.weight() != other.weight()) {
      return one.weight() < other.weight() ? -1 : 1;
    }
    return Arrays.compareUnsigned(one.element(), other.element());
  }

  private static Comparator<Sorted> texts(SortOptions options) {
    Comparator<byte[]> order = options.store > 0 ? Arrays::compareUnsigned : SortCommands::collate;
    return Comparator.comparing(Sorted::text, Comparator.nullsFirst(order));
  }

  /** Compares like C strings, which end at the first NUL. */
  private static int collate(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, 0, stringEnd(one), other, 0, stringEnd(other));
  }

  private static int stringEnd(byte[] text) {
    for (int i = 0; i < text.length; i++) {
      if (text[i] == 0) {
        return i;
      }
    }
    return text.length;
  }

  private static void answer(
      DataCall call, SortPattern patterns, List<byte[]> elements, SortOptions options) {
    List<byte @Nullable []> result = new ArrayList<>();
    for (byte[] element : elements) {
      if (options.gets.isEmpty()) {
        result.add(element);
      }
      for (Slice pattern : options.gets) {
        result.add(patterns.lookUp(pattern, element));
      }
    }
    if (options.store > 0) {
      if (patterns.hasHiddenField()) {
        propagateResult(call, call.args().bytes(options.store), result);
      }
      store(call, options.store, result);
      return;
    }
    ReplyBuffer reply = call.reply();
    reply.array(result.size());
    for (byte @Nullable [] each : result) {
      if (each == null) {
        reply.nil();
      } else {
        reply.bulk(each);
      }
    }
  }

  private static void propagateResult(DataCall call, byte[] key, List<byte @Nullable []> result) {
    call.propagate("DEL", key);
    for (byte @Nullable [] each : result) {
      call.propagate("RPUSH", key, each == null ? NOTHING : each);
    }
  }

  private static void store(DataCall call, int key, List<byte @Nullable []> result) {
    ListValue list = new ListValue(call.engine().encodingLimits());
    for (byte @Nullable [] each : result) {
      list.push(true, Slice.of(each == null ? NOTHING : each));
    }
    CollectionCommandSupport.store(call, key, list, LIST, "sortstore", result.size());
  }
}
